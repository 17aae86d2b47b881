using System.Text;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// Redacts a part of a file together with the text around it. By itself, a part that starts after <c>password:</c>, or
/// inside a private key, does not look like a secret.
/// </summary>
internal static class ChunkRedaction
{
    /// <summary>More than the largest common private key.</summary>
    public const int ContextBytes = 8 * 1024;

    /// <summary>Returns the redacted text of the <paramref name="length"/> bytes at <paramref name="start"/>.</summary>
    public static string Redact(ReadOnlySpan<byte> window, int start, int length, Func<string, string> redact)
    {
        // The whole is decoded in one piece, because a cut through a character could hide the name of a secret.
        var whole = redact(Encoding.UTF8.GetString(window));
        var from = FindPosition(window, start, whole, redact);
        var to = FindPosition(window, start + length, whole, redact);
        return whole[from..Math.Max(from, to)];
    }

    /// <summary>Maps an offset into the redacted text. A line and a column are preferred, because no secret affects them.</summary>
    private static int FindPosition(ReadOnlySpan<byte> window, int offset, string whole, Func<string, string> redact)
    {
        if (offset == window.Length)
        {
            return whole.Length;
        }

        var before = window[..offset];
        var lineStart = before.LastIndexOf((byte)'\n') + 1;
        var keepsLines = window.Count((byte)'\n') == whole.AsSpan().Count('\n');
        if (!keepsLines || offset - lineStart >= ContextBytes)
        {
            // The position at which the redacted whole departs from its redacted beginning.
            return whole.AsSpan().CommonPrefixLength(redact(Encoding.UTF8.GetString(before)));
        }

        var lines = whole.Split('\n');
        var number = before.Count((byte)'\n');
        var column = Math.Min(Encoding.UTF8.GetCharCount(before[lineStart..]), lines[number].Length);
        return lines.Take(number).Sum(line => line.Length + 1) + MoveToBoundary(lines[number], column);
    }

    /// <summary>Neither a marker nor a surrogate pair is cut in two.</summary>
    private static int MoveToBoundary(string line, int column)
    {
        var from = Math.Max(0, column - SecretRedactor.Blank.Length + 1);
        var marker = line.IndexOf(SecretRedactor.Blank, from, StringComparison.Ordinal);
        if (marker >= 0 && marker < column)
        {
            return marker + SecretRedactor.Blank.Length;
        }

        return column < line.Length && char.IsLowSurrogate(line[column]) ? column + 1 : column;
    }
}
