using System.Buffers;
using System.Globalization;
using System.Text;
using Jarvis.Safety;

namespace Jarvis.Integrations.Hosts;

/// <summary>An entry in a folder. Bytes of the name that are not valid UTF-8 are written as <c>\xNN</c>.</summary>
internal sealed record RemoteFolderEntry(string Name, char Kind, long Size, DateTimeOffset ChangedAt);

/// <summary>The content of a folder. <see cref="IsTruncated"/> is true if the listing hit a limit.</summary>
internal sealed record RemoteFolderListing(
    RemoteFileInfo Folder,
    IReadOnlyList<RemoteFolderEntry> Entries,
    bool IsTruncated
)
{
    public const int MaxEntries = 5_000;
    public const int MaxBytes = 1_000_000;

    /// <summary>The errors for unreadable subfolders.</summary>
    public string? Errors { get; init; }

    /// <summary>
    /// Parses records of the form <c>KIND/SIZE/TIME/NAME</c>, each followed by the terminator, and omits the content of
    /// secret folders. The kind is find's letter, or the permissions as <c>ls</c> shows them.
    /// </summary>
    public static RemoteFolderListing Parse(
        RemoteFileInfo folder,
        ReadOnlySpan<byte> output,
        ReadOnlySpan<byte> terminator,
        PathPolicy policy
    )
    {
        var isTruncated = output.Length >= MaxBytes;
        List<RemoteFolderEntry> entries = [];
        while (output.IndexOf(terminator) is var end and >= 0)
        {
            if (ParseEntry(output[..end]) is { } entry)
            {
                entries.Add(entry);
            }

            output = output[(end + terminator.Length)..];
        }

        var visible = entries
            .Take(MaxEntries)
            .Where(IsInReadableFolder)
            .OrderBy(entry => entry.Name, StringComparer.Ordinal);
        return new(folder, [.. visible], isTruncated || entries.Count > MaxEntries);

        bool IsInReadableFolder(RemoteFolderEntry entry)
        {
            var parent = $"{folder.Path}/{entry.Name[..Math.Max(0, entry.Name.LastIndexOf('/'))]}";
            return !PathPolicy.IsSecret(parent) && !policy.IsClosed(parent);
        }
    }

    private static RemoteFolderEntry? ParseEntry(ReadOnlySpan<byte> line) =>
        DecodeName(line).Split('/', 4) is [[var kind, ..], var size, var changed, var name]
            ? new(
                name.StartsWith("./", StringComparison.Ordinal) ? name[2..] : name,
                kind is '-' ? 'f' : kind,
                long.Parse(size, CultureInfo.InvariantCulture),
                DateTimeOffset.FromUnixTimeSeconds((long)double.Parse(changed, CultureInfo.InvariantCulture))
            )
            : null;

    private static string DecodeName(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length);
        while (!bytes.IsEmpty)
        {
            if (Rune.DecodeFromUtf8(bytes, out var rune, out var used) is OperationStatus.Done)
            {
                text.Append(rune.ToString());
            }
            else
            {
                foreach (var invalidByte in bytes[..used])
                {
                    text.Append(CultureInfo.InvariantCulture, $"\\x{invalidByte:x2}");
                }
            }

            bytes = bytes[used..];
        }

        return PlainText.Shown(text.ToString(), int.MaxValue);
    }
}
