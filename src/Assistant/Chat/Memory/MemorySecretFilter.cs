using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Detects passwords, keys and tokens, which must not be saved as memories, even if they are stated in a sentence.
/// </summary>
internal static partial class MemorySecretFilter
{
    public static bool ContainsSecret(string text) =>
        SecretRedactor.Default.Redact(text) != text
        || StatedSecretPattern().IsMatch(text)
        || RandomTokenPattern().IsMatch(text);

    /// <summary>
    /// Redacts the secrets in a text. Use it for generated text, where no user can correct a rejected value.
    /// </summary>
    public static string Redact(string text) =>
        RandomTokenPattern()
            .Replace(
                StatedSecretPattern()
                    .Replace(SecretRedactor.Default.Redact(text), m => m.Groups["name"].Value + SecretRedactor.Blank),
                SecretRedactor.Blank
            );

    // Matches "the password of nas is hunter2", but not "the password is kept in the vault".
    [GeneratedRegex(
        @"(?i)(?<name>\b(?:pass(?:word|wd|phrase|code|key)|pin(?: code)?|token|api[ \-]?key|private key"
            + @"|access key|credentials?|recovery codes?)\b[^.!?;\n]{0,60}?\b(?:is|are|was|to|reads)\s+[""'“]?)"
            + @"(?!(?:in|on|at|kept|stored|saved|written|the|a|an|not|never|no|with|under|behind|changed|managed"
            + @"|rotated|needed|required|expired|expires|set|same|known|only|always|redacted|reset|too|by|from|for"
            + @"|my|our|be|valid|invalid|use|log|get|unlock)\b|\[redacted\])[^\s""'”]{3,}"
            + @"|(?<name>(?:token|secret): +)(?![""']?\[redacted\])\S+"
    )]
    private static partial Regex StatedSecretPattern();

    // Long runs of mixed letters and digits are keys, or the UUIDs that Proxmox uses as API token secrets.
    [GeneratedRegex(@"(?<![\w\-/])(?=[A-Za-z+/_=\-]*\d)(?=[\d+/_=\-]*[A-Za-z])[A-Za-z0-9+/_=\-]{32,}(?![\w\-/])")]
    private static partial Regex RandomTokenPattern();
}
