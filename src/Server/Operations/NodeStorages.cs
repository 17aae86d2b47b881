using System.Globalization;
using Jarvis.Safety;
using Jarvis.Server.Clusters.State;

namespace Jarvis.Server.Operations;

/// <summary>Looks up the storages that a node can use.</summary>
internal static class NodeStorages
{
    /// <exception cref="WrongStateException">
    /// The storage is not available on the node for this content type.
    /// </exception>
    public static StorageView GetRequired(LiveCluster cluster, string node, StorageId storage, string content)
    {
        var candidates = GetAvailable(cluster, node, content);
        return candidates.FirstOrDefault(s => s.Name == storage.Value)
            ?? throw new WrongStateException(
                $"{storage} is not an available storage for {content} on {node}. Available: "
                    + $"{(candidates.Count == 0 ? "none" : string.Join(", ", candidates.Select(s => s.Name)))}."
            );
    }

    public static IReadOnlyList<StorageView> GetAvailable(LiveCluster cluster, string node, string content) =>
        [
            .. cluster.Current.View.Storages.Where(s =>
                !s.Missing
                && s.StatusOn(node) is StorageStatus.Available
                && s.Content.Contains(content, StringComparer.Ordinal)
            ),
        ];

    public static StorageView? Find(LiveCluster cluster, string node, string storage) =>
        cluster.Current.View.Storages.FirstOrDefault(s =>
            !s.Missing && s.Name == storage && (s.Node is null || s.Node == node)
        );
}

internal static class Sizes
{
    private const double GibiByte = 1L << 30;

    public static string FormatGib(long? bytes) =>
        bytes is { } value
            ? string.Create(CultureInfo.InvariantCulture, $"{value / GibiByte:0.#} GiB")
            : "an unknown size";

    /// <summary>Parses a Proxmox size such as 32G. Returns null for any other format.</summary>
    public static double? ParseGib(string? text) =>
        text is [.. var number, var unit]
        && double.TryParse(number, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value)
            ? unit switch
            {
                'K' => value / 1048576,
                'M' => value / 1024,
                'G' => value,
                'T' => value * 1024,
                _ => null,
            }
            : null;
}
