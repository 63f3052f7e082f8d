-- Opens a template, prints the marked characters, applies the preferred fix and saves.
local function wait(what, condition)
  assert(vim.wait(60000, condition, 20), 'timed out waiting for ' .. what)
end

vim.cmd.edit('templates/settings.yaml')
wait('the diagnostic', function() return #vim.diagnostic.get(0) > 0 end)
local mark = vim.diagnostic.get(0)[1]
io.write(mark.code, ' ', vim.api.nvim_buf_get_text(0, mark.lnum, mark.col, mark.end_lnum, mark.end_col, {})[1])

vim.api.nvim_win_set_cursor(0, { mark.lnum + 1, mark.col })
vim.lsp.buf.code_action({ apply = true, filter = function(action) return action.isPreferred end })
wait('the fix', function() return vim.bo.modified and #vim.diagnostic.get(0) == 0 end)
vim.cmd.write()
