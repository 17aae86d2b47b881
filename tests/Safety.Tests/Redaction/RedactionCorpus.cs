using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Safety.Tests.Redaction;

/// <summary>A file of the corpus, with each secret between ⟦ and ⟧. Every other line that is not blank is harmless.</summary>
internal sealed partial record CorpusFile(string Path, string Labelled)
{
    public string Text => Label().Replace(Labelled, "$1");

    [GeneratedRegex("⟦(.*?)⟧")]
    public static partial Regex Label();
}

internal sealed record CorpusScore(int Secrets, List<string> Shown, int HarmlessLines, List<string> Locked)
{
    public override string ToString() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"Secrets shown: {Shown.Count} of {Secrets}. Harmless lines locked: {Locked.Count} of {HarmlessLines}.\n"
        ) + string.Join('\n', [.. Shown.Select(line => $"shown {line}"), .. Locked.Select(line => $"locked {line}")]);
}

/// <summary>Reads and scores a folder of <c>.txt</c> files. In those, a line <c>=== PATH</c> starts a file.</summary>
internal static partial class RedactionCorpus
{
    /// <summary>A secret counts as shown if this many of its characters in a row are.</summary>
    private const int FragmentLength = 4;

    public static List<CorpusFile> Read(string folder) =>
        [
            .. from file in Directory.GetFiles(folder, "*.txt").Order(StringComparer.Ordinal)
            from part in Header().Split(File.ReadAllText(file)).Skip(1).Chunk(2)
            select new CorpusFile(part[0], part[1]),
        ];

    public static CorpusScore Score(IEnumerable<CorpusFile> files)
    {
        List<string> shown = [];
        List<string> locked = [];
        var secrets = 0;
        var harmlessLines = 0;
        foreach (var file in files)
        {
            var redacted = SecretRedactor.Default.RedactFile(file.Path, file.Text);
            foreach (var (labelled, result) in file.Labelled.Split('\n').Zip(redacted.Split('\n')))
            {
                var labels = CorpusFile.Label().Matches(labelled);
                var rest = CorpusFile.Label().Replace(labelled, SecretRedactor.Blank);
                secrets += labels.Count;
                shown.AddRange(
                    labels
                        .Where(label => IsShown(label.Groups[1].Value, rest, result))
                        .Select(_ => $"{file.Path}: {result}")
                );
                if (labels.Count == 0 && !string.IsNullOrWhiteSpace(labelled))
                {
                    harmlessLines++;
                    locked.AddRange(result == labelled ? [] : [$"{file.Path}: {labelled} → {result}"]);
                }
            }
        }

        return new(secrets, shown, harmlessLines, locked);
    }

    private static bool IsShown(string secret, string restOfLine, string result)
    {
        var length = Math.Min(FragmentLength, secret.Length);
        return Enumerable
            .Range(0, secret.Length - length + 1)
            .Select(start => secret.Substring(start, length))
            .Any(fragment => result.AsSpan().Count(fragment) > restOfLine.AsSpan().Count(fragment));
    }

    [GeneratedRegex(@"(?m)^=== (/.*?)\r?\n")]
    private static partial Regex Header();
}
