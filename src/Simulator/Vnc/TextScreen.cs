namespace Jarvis.Simulator.Vnc;

/// <summary>An 80 by 25 text screen that tracks changed rows and draws them in white on black.</summary>
internal sealed class TextScreen
{
    public const int Columns = 80;
    public const int Rows = 25;
    public const int Width = Columns * ConsoleFont.Width;
    public const int RowHeight = 16;
    private const int TabWidth = 8;

    private readonly char[] cells = new char[Columns * Rows];
    private readonly SortedSet<int> changedRows = [.. Enumerable.Range(0, Rows)];
    private int cursorRow;
    private int cursorColumn;
    private bool isInEscapeSequence;

    public void Write(string text)
    {
        foreach (var character in text)
        {
            changedRows.Add(cursorRow);
            Write(character);
            changedRows.Add(cursorRow);
        }
    }

    public void Invalidate() => changedRows.UnionWith(Enumerable.Range(0, Rows));

    public List<int> TakeChangedRows()
    {
        List<int> rows = [.. changedRows];
        changedRows.Clear();
        return rows;
    }

    /// <summary>Draws a row into zeroed pixels. White has all bits set, whatever the order of the channels.</summary>
    public void DrawRow(int row, Span<byte> pixels, int bytesPerPixel)
    {
        for (var column = 0; column < Columns; column++)
        {
            var isCursor = row == cursorRow && column == cursorColumn;
            var glyph = ConsoleFont.GetGlyph(isCursor ? '_' : cells[(row * Columns) + column]);
            for (var pixel = 0; pixel < glyph.Length * ConsoleFont.Width; pixel++)
            {
                var (y, x) = Math.DivRem(pixel, ConsoleFont.Width);
                if ((glyph[y] & (0x80 >> x)) != 0)
                {
                    var offset = (y * Width) + (column * ConsoleFont.Width) + x;
                    pixels.Slice(offset * bytesPerPixel, bytesPerPixel).Fill(byte.MaxValue);
                }
            }
        }
    }

    private void Write(char character)
    {
        // The simulated shell uses escape sequences only to clear the screen.
        if (isInEscapeSequence)
        {
            isInEscapeSequence = !char.IsAsciiLetter(character);
            if (character == 'J')
            {
                Array.Clear(cells);
                cursorRow = 0;
                cursorColumn = 0;
                Invalidate();
            }

            return;
        }

        switch (character)
        {
            case '\e':
                isInEscapeSequence = true;
                break;
            case '\r':
                cursorColumn = 0;
                break;
            case '\n':
                StartNewLine();
                break;
            case '\t':
                cursorColumn = Math.Min(Columns - 1, cursorColumn + TabWidth - (cursorColumn % TabWidth));
                break;
            case '\b':
                (cursorRow, cursorColumn) = Math.DivRem(Math.Max(0, (cursorRow * Columns) + cursorColumn - 1), Columns);
                break;
            default:
                cells[(cursorRow * Columns) + cursorColumn] = character;
                if (++cursorColumn == Columns)
                {
                    StartNewLine();
                }

                break;
        }
    }

    private void StartNewLine()
    {
        cursorColumn = 0;
        if (cursorRow < Rows - 1)
        {
            cursorRow++;
            return;
        }

        cells.AsSpan(Columns).CopyTo(cells);
        cells.AsSpan(cells.Length - Columns).Clear();
        Invalidate();
    }
}
