using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Server.Memory;

/// <summary>Tells what must not be remembered: passwords, keys and tokens, also where they are told in a sentence.</summary>
internal static partial class Sensitive
{
    private static readonly SecretRedactor Redactor = new([]);

    public static bool Holds(string text) =>
        Redactor.Redact(text) != text || Told().IsMatch(text) || Random().IsMatch(text);

    /// <summary>What is left when they are blanked; for what is written by code, which cannot ask again.</summary>
    public static string Blanked(string text) =>
        Random()
            .Replace(
                Told().Replace(Redactor.Redact(text), m => m.Groups["name"].Value + SecretRedactor.Blank),
                SecretRedactor.Blank
            );

    // "The password of nas is hunter2", but not "is kept in the vault".
    [GeneratedRegex(
        @"(?i)(?<name>\b(?:pass(?:word|wd|phrase|code|key)|pin(?: code)?|token|api[ \-]?key|private key|access key|credentials?|recovery codes?)\b[^.!?;\n]{0,60}?\b(?:is|are|was|to|reads)\s+[""'“]?)(?!(?:in|on|at|kept|stored|saved|written|the|a|an|not|never|no|with|under|behind|changed|managed|rotated|needed|required|expired|expires|set|same|known|only|always|redacted|reset|too|by|from|for|my|our|be|valid|invalid|use|log|get|unlock)\b|\[redacted\])[^\s""'”]{3,}"
    )]
    private static partial Regex Told();

    // Long runs of letters and digits mixed are keys, and the UUIDs that Proxmox gives out as secrets of tokens.
    [GeneratedRegex(@"(?<![\w\-/])(?=[A-Za-z+/_=\-]*\d)(?=[\d+/_=\-]*[A-Za-z])[A-Za-z0-9+/_=\-]{32,}(?![\w\-/])")]
    private static partial Regex Random();
}
