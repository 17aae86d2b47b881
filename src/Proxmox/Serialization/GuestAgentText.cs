using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;

namespace Jarvis.Proxmox;

/// <summary>Works around Proxmox's handling of text beyond ASCII in guest agent commands and their output.</summary>
internal static partial class GuestAgentText
{
    private const char FirstPrintableLatin1 = '\u00A0';

    /// <summary>
    /// Returns an equivalent command and input in ASCII. Proxmox miscounts the length of other text, after which the
    /// guest agent stops answering anyone. Such text is rebuilt inside the guest by a POSIX shell.
    /// </summary>
    public static (IReadOnlyList<string> Command, string? Input) Encode(IReadOnlyList<string> command, string? input)
    {
        var isInputAscii = Ascii.IsValid(input ?? "");
        if (isInputAscii && command.All(argument => Ascii.IsValid(argument)))
        {
            return (command, input);
        }

        var script = $"exec {string.Join(' ', command.Select(Quote))}";
        return isInputAscii
            ? (["sh", "-c", script], input)
            : (["sh", "-c", $"printf %s {Quote(input!)} | {script}"], null);
    }

    /// <summary>
    /// Decodes output as UTF-8. Proxmox returns each byte as one character. A byte that is not part of a UTF-8 sequence
    /// is read as Latin-1.
    /// </summary>
    public static string? Decode(string? output)
    {
        if (output is null || Ascii.IsValid(output) || output.Any(character => character > byte.MaxValue))
        {
            return output;
        }

        var text = new StringBuilder(output.Length);
        ReadOnlySpan<byte> bytes = Encoding.Latin1.GetBytes(output);
        while (!bytes.IsEmpty)
        {
            var status = Rune.DecodeFromUtf8(bytes, out var rune, out var length);
            if (status is OperationStatus.InvalidData && bytes[0] >= FirstPrintableLatin1)
            {
                (rune, length) = (new Rune(bytes[0]), 1);
            }

            text.Append(rune.ToString());
            bytes = bytes[length..];
        }

        return text.ToString();
    }

    // Only the runs beyond ASCII are substituted, because a command substitution drops trailing line breaks.
    private static string Quote(string argument)
    {
        var quoted = $"'{argument.Replace("'", @"'\''", StringComparison.Ordinal)}'";
        return NonAsciiRun().Replace(quoted, run => $"'\"$(printf '{ToOctalEscapes(run.Value)}')\"'");
    }

    private static string ToOctalEscapes(string text) =>
        string.Concat(Encoding.UTF8.GetBytes(text).Select(value => $@"\{Convert.ToString(value, 8)}"));

    [GeneratedRegex(@"[^\x00-\x7F]+")]
    private static partial Regex NonAsciiRun();
}
