using System.Text;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>The matching lines by the name of their file, and the number of files that were not searched.</summary>
internal sealed record TextMatches(IReadOnlyDictionary<string, IReadOnlyList<string>> Lines, int Skipped);

/// <summary>Searches the redacted text of a guest's files. The guest never gets the text to find.</summary>
internal sealed class GuestTextSearch(GuestFileReader files, PathPolicy policy)
{
    [Limit("Size of a file whose text is searched in a guest")]
    public const int MaxFileBytes = 256 * 1024;

    [Limit("Files whose text one search in a guest reads")]
    private const int MaxFiles = 300;

    [Limit("Text that one search in a guest reads")]
    private const int MaxTotalBytes = 2 * 1024 * 1024;

    private const int MaxLinesPerFile = 10;
    private const int MaxLineLength = 200;

    public async Task<TextMatches> SearchAsync(
        GuestHandle handle,
        RemoteFolderListing listing,
        string text,
        Func<string, string, string> redactFile,
        CancellationToken cancellationToken
    )
    {
        var prefix = $"{listing.Folder.Path}/";
        var candidates = listing.Entries.Where(entry => entry is { Kind: 'f', Size: > 0 }).ToList();
        var paths = SelectWithinLimits(prefix, candidates).ToList();
        var parts =
            paths.Count == 0
                ? []
                : await files.ReadManyAsync(handle, paths, MaxFileBytes, MaxTotalBytes, cancellationToken);
        var texts = parts
            .Where(part =>
                paths.Contains(part.File.Path) && part.File.Size <= MaxFileBytes && !part.Bytes.Span.Contains((byte)0)
            )
            .DistinctBy(part => part.File.Path)
            .ToList();
        Dictionary<string, IReadOnlyList<string>> matches = new(StringComparer.Ordinal);
        foreach (var part in texts)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var content = Encoding.UTF8.GetString(part.Bytes.Span);
            if (FindLines(content, text, source => redactFile(part.File.Path, source)) is [_, ..] lines)
            {
                matches[part.File.Path[prefix.Length..]] = lines;
            }
        }

        return new(matches, candidates.Count - texts.Count);
    }

    /// <summary>Returns the first lines that contain the text in any case, each after its number, and counts the others.</summary>
    internal static IReadOnlyList<string> FindLines(string content, string text, Func<string, string> redact)
    {
        var matches = VisibleText
            .Create(content, redact)
            .Split('\n')
            .Index()
            .Where(line => line.Item.Contains(text, StringComparison.OrdinalIgnoreCase))
            .ToList();
        var shown = matches
            .Take(MaxLinesPerFile)
            .Select(line =>
                FormattableString.Invariant($"{line.Index + 1}: {ShortText.Truncate(line.Item.Trim(), MaxLineLength)}")
            );
        return matches.Count > MaxLinesPerFile
            ? [.. shown, $"({Plural.Format(matches.Count - MaxLinesPerFile, "more line")} not shown)"]
            : [.. shown];
    }

    /// <summary>Small files come first, because configuration files are small.</summary>
    private IEnumerable<string> SelectWithinLimits(string prefix, List<RemoteFolderEntry> entries)
    {
        var totalBytes = 0L;
        var pathBytes = 0;
        var readable = entries.Where(entry =>
            entry.Size <= MaxFileBytes
            && !PathPolicy.IsSecretInGuest(prefix + entry.Name)
            && !policy.IsClosed(prefix + entry.Name)
        );
        foreach (var entry in readable.OrderBy(entry => entry.Size).Take(MaxFiles))
        {
            totalBytes += entry.Size;
            pathBytes += Encoding.UTF8.GetByteCount(prefix + entry.Name) + 1;
            if (totalBytes > MaxTotalBytes || pathBytes > GuestScript.MaxDataBytes)
            {
                yield break;
            }

            yield return prefix + entry.Name;
        }
    }
}
