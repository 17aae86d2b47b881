using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Monitoring.Problems;

/// <summary>Reads what uses a full storage, and describes it as the evidence of its incident.</summary>
internal static class StorageEvidence
{
    private const int MaxListed = 8;

    public static JsonObject CreateArguments(StorageView storage)
    {
        var arguments = new JsonObject { ["storage"] = storage.Name };
        if (storage.Node is { } node)
        {
            arguments["node"] = node;
        }

        return arguments;
    }

    public static async Task<Result<StorageUsage, string>> ReadAsync(
        RunbookContext context,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        var result = await context.ReadAsync("get_storage_usage", CreateArguments(storage), cancellationToken);
        if (result.Value.ValueKind is not JsonValueKind.Object)
        {
            return result.Error ?? "The usage was missing.";
        }

        return result.Value.Deserialize(StorageUsageJson.Default.StorageUsage)!;
    }

    /// <summary>Returns no evidence unless the problem is a storage's space and its content can be read.</summary>
    public static async Task<IEnumerable<Evidence>> CollectAsync(
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        if (context is not { Kind: AlertKinds.StorageFull or AlertKinds.StorageForecast, Storage: { } storage })
        {
            return [];
        }

        var (usage, _) = await ReadAsync(context, storage, cancellationToken);
        return usage is null ? [] : Describe(usage);
    }

    /// <summary>The largest uses, the snapshots of unknown size, and the advice.</summary>
    public static IEnumerable<Evidence> Describe(StorageUsage usage) =>
        usage
            .Items.Where(use => use.SizeBytes is not null)
            .Take(MaxListed)
            .Concat(
                usage
                    .Items.Where(use => use.SizeBytes is null)
                    .OrderByDescending(use => use.CreatedByJarvis)
                    .Take(MaxListed)
            )
            .Select(use => new Evidence(GetLabel(use), $"{use.Description}, {DescribeSize(use)}", null, use.At))
            .Append(new("to free space", string.Join(' ', usage.Advice)) { Kind = EvidenceKind.FreeSpaceAdvice });

    private static string DescribeSize(StorageUse use) =>
        use switch
        {
            { SizeBytes: null } => "size unknown",
            { Kind: StorageUseKind.Snapshot } =>
                $"{Sizes.FormatGib(use.SizeBytes)} of saved RAM plus later disk changes",
            _ => Sizes.FormatGib(use.SizeBytes),
        };

    private static string GetLabel(StorageUse use) =>
        use.Kind switch
        {
            StorageUseKind.Disk => "disk",
            StorageUseKind.UnusedDisk => "unused disk",
            StorageUseKind.OrphanedDisk => "orphaned disk",
            StorageUseKind.Snapshot => use.CreatedByJarvis ? "snapshot by Jarvis" : "snapshot",
            StorageUseKind.Backups => "backups",
            StorageUseKind.InstallMedia => "ISO image or template",
            _ => "file",
        };
}
