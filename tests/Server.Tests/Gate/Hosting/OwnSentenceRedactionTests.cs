using System.Text.RegularExpressions;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Gate.Hosting;

/// <summary>
/// The redactor cannot tell Jarvis's sentences from the text that they quote. So a sentence must not look like a secret,
/// as "Cannot store the token: …" does. If this test fails, reword the sentence; do not loosen the redactor.
/// </summary>
public sealed partial class OwnSentenceRedactionTests
{
    private const string LiteralText = """(?<text>(?:\\.|\{[^{}\n]*\}|[^"\\\n{])*)""";

    private static readonly string[] Projects = ["Proxmox", "Gate/Safety", .. ProductSources.ServerFolders];

    /// <summary>The sign-in protocols answer over HTTP only, and must use the word "authorization".</summary>
    private static readonly string[] UnredactedFolders =
    [
        "Platform/Auth/",
        "Gate/Hosting/OAuth/",
        "Platform/Core/Http/",
    ];

    [Fact]
    public void The_redactor_leaves_every_sentence_in_the_source_alone()
    {
        var root = ProductSources.Root;
        var sentences = (
            from project in Projects
            from file in Directory.EnumerateFiles(Path.Combine(root, project), "*", SearchOption.AllDirectories)
            let path = Path.GetRelativePath(root, file)
            where !UnredactedFolders.Any(folder => path.StartsWith(folder, StringComparison.Ordinal))
            from text in ReadTexts(file)
            where ThreeWords.IsMatch(text)
            select (Path: path, Text: text)
        ).ToList();

        var changed = sentences
            .Where(sentence => SecretRedactor.Default.Redact(sentence.Text) != sentence.Text)
            .ToList();

        Assert.InRange(sentences.Count, 5000, int.MaxValue);
        Assert.True(changed.Count == 0, string.Join('\n', changed));
    }

    private static IEnumerable<string> ReadTexts(string file) =>
        Path.GetExtension(file) switch
        {
            ".cs" => Literal.Matches(Comment.Replace(File.ReadAllText(file), "")).Select(Fill),
            ".tsv" => File.ReadLines(file).SelectMany(line => line.Split('\t')),
            ".yaml" => KnownErrorText.Matches(File.ReadAllText(file)).Select(match => match.Value),
            _ => [],
        };

    /// <summary>Any list could be one of settings, and any name could end like that of a secret.</summary>
    private static string Fill(Match literal)
    {
        var template = string.Concat(literal.Groups["text"].Captures.Select(capture => capture.Value));
        return Placeholder.Replace(NameBeforeReason.Replace(template, "vault-token"), hole =>
            ListExpression.IsMatch(hole.Value) ? "lxc.idmap, lxc.mount.entry" : "pve1"
        );
    }

    /// <summary>Matches a string literal, and those that are concatenated to it.</summary>
    [GeneratedRegex($"(?<![@\"'])\"{LiteralText}\"(?:\\s*\\+\\s*\\$?\"{LiteralText}\")*")]
    private static partial Regex Literal { get; }

    [GeneratedRegex(@"^ *//.*", RegexOptions.Multiline)]
    private static partial Regex Comment { get; }

    [GeneratedRegex(@"\{[^{}]*\}")]
    private static partial Regex Placeholder { get; }

    [GeneratedRegex(@"\{[\w.]*(?:[nN]ode|[sS]torage|\.Name)\}(?=: [A-Za-z][a-z]* [a-z])")]
    private static partial Regex NameBeforeReason { get; }

    [GeneratedRegex(@"string\.Join|FormatList|NameList")]
    private static partial Regex ListExpression { get; }

    [GeneratedRegex(@"(?<=^  (?:title|cause|nextStep): ).*", RegexOptions.Multiline)]
    private static partial Regex KnownErrorText { get; }

    [GeneratedRegex("[a-z] [a-z]+ [a-z]")]
    private static partial Regex ThreeWords { get; }
}
