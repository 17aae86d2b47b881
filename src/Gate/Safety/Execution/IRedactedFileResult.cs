namespace Jarvis.Safety;

/// <summary>
/// A result with text that its tool has redacted as a file. The gate leaves that text as it is, because its rules for logs
/// and messages would hide harmless lines, and an edit must apply to the text that the reader got.
/// </summary>
public interface IRedactedFileResult
{
    /// <summary>Returns the strings that are stripped and redacted already.</summary>
    IEnumerable<string> ListRedactedTexts();
}
