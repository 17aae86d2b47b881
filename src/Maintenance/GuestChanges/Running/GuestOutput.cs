using System.Text;
using Jarvis.Integrations.Hosts;

namespace Jarvis.Maintenance.GuestChanges;

/// <summary>Redacts the end of a command's output, in which a secret can be cut at either side.</summary>
internal static class GuestOutput
{
    /// <summary>How much is read. If there is more, the start only tells how to redact the rest.</summary>
    public const int WindowBytes = MaxBytes + ChunkRedaction.ContextBytes;

    [Limit("Bytes at the end of its output that a change inside a guest keeps")]
    private const int MaxBytes = 16 * 1024;

    /// <param name="tail">Up to <see cref="WindowBytes"/> of the output.</param>
    /// <param name="isComplete">False while the command runs, and can be in the middle of a line.</param>
    /// <param name="redact">Redacts a text.</param>
    public static string Clean(string tail, bool isComplete, Func<string, string> redact)
    {
        var start = Encoding.UTF8.GetByteCount(tail) >= WindowBytes ? ChunkRedaction.ContextBytes : 0;
        var bytes = Encoding.UTF8.GetBytes(isComplete ? tail : tail[..(tail.LastIndexOf('\n') + 1)]);
        return start < bytes.Length
            ? ChunkRedaction.Redact(bytes, start, bytes.Length - start, text => VisibleText.Create(text, redact))
            : "";
    }

    /// <summary>Returns the end of a cleaned output as one line.</summary>
    public static string GetEnd(string output, int maxLength)
    {
        var line = string.Join(
            " / ",
            output.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
        );
        return line.Length <= maxLength ? line : $"…{string.Concat(line[^maxLength..].SkipWhile(char.IsLowSurrogate))}";
    }
}
