using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>
/// Sends an edit of a guest's configuration. Proxmox saves an edit as pending before it applies it, so a failed edit
/// would take effect at the next start. This class reverts what a failure has left, and reports what has changed.
/// </summary>
internal sealed class ConfigEditRunner(ProxmoxTaskRunner taskRunner)
{
    /// <param name="handle">The guest.</param>
    /// <param name="operation">Such as "Updating web (100)".</param>
    /// <param name="keys">The settings that the edit sets or deletes.</param>
    /// <param name="deleted">The settings that it deletes.</param>
    /// <param name="send">Sends the request.</param>
    /// <param name="run">The run.</param>
    /// <param name="cancellationToken">Cancels the edit.</param>
    /// <exception cref="TaskFailedException">The edit failed. The message says what became of its settings.</exception>
    public async Task<TaskReport> RunAsync(
        GuestHandle handle,
        string operation,
        IReadOnlyCollection<string> keys,
        IReadOnlyCollection<string> deleted,
        Func<CancellationToken, Task<Upid?>> send,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var before = await PendingChanges.GetRowsAsync(handle, cancellationToken);
        try
        {
            var report = await taskRunner.RunAsync(
                handle.Cluster,
                handle.Client,
                operation,
                send,
                run,
                cancellationToken
            );
            if (before.Any(HasPendingValue))
            {
                var after = await TryReadAsync(handle, cancellationToken) ?? [];
                await DiscardPendingValuesAsync(handle, [.. after.Where(HasPendingValue)], cancellationToken);
            }

            return report;
        }
        catch (Exception e) when (MayHaveChanged(e))
        {
            if (await CleanUpAsync(handle, keys, before, cancellationToken) is not { } outcome)
            {
                throw;
            }

            var detail = (e as TaskFailedException)?.Step?.Detail ?? e.Message;
            // The outcome comes first, because chat and notifications shorten the message.
            throw TaskFailedException.FromStep(operation, $"{outcome} Cause: {detail}");
        }

        bool HasPendingValue(PendingValue row) => row.Pending is not null && deleted.Contains(row.Key);
    }

    /// <summary>Returns the settings that a request to <see cref="ProxmoxClient.ConfigureGuestAsync"/> changes.</summary>
    public static List<string> ListKeys(IReadOnlyDictionary<string, string> request) =>
        [.. request.Keys.Where(key => key is not ("delete" or "revert" or "digest")), .. ListDeleted(request)];

    public static string[] ListDeleted(IReadOnlyDictionary<string, string> request) =>
        request.GetValueOrDefault("delete")?.Split(',') ?? [];

    /// <summary>Proxmox keeps the pending value of a deleted setting. Its revert also discards a pending deletion.</summary>
    private static async Task DiscardPendingValuesAsync(
        GuestHandle handle,
        List<PendingValue> rows,
        CancellationToken cancellationToken
    )
    {
        await SendAsync(handle, "revert", rows.ConvertAll(row => row.Key), cancellationToken);
        await SendAsync(
            handle,
            "delete",
            [.. rows.Where(row => row.Value is not null).Select(row => row.Key)],
            cancellationToken
        );
    }

    private static async Task SendAsync(
        GuestHandle handle,
        string action,
        List<string> keys,
        CancellationToken cancellationToken
    )
    {
        Dictionary<string, string> request = new(StringComparer.Ordinal) { [action] = string.Join(',', keys) };
        var (client, node) = (handle.Client, handle.Guest.Node);
        if (
            keys.Count > 0
            && await client.ConfigureGuestAsync(node, handle.Type, handle.Vmid, request, cancellationToken) is { } task
        )
        {
            await client.WaitAsync(task, null, cancellationToken);
        }
    }

    private static bool MayHaveChanged(Exception error) =>
        error
            is TaskFailedException
                or ProxmoxException { Kind: ProxmoxFailure.BadRequest or ProxmoxFailure.ServerError };

    private static (string? Value, string? Pending, bool IsDeleted) GetState(
        IReadOnlyList<PendingValue> rows,
        string key
    )
    {
        var row = rows.FirstOrDefault(candidate => candidate.Key == key);
        return (row?.Value?.ToString(), row?.Pending?.ToString(), row?.Delete is > 0);
    }

    /// <summary>Returns sentences about the settings that the failed edit has touched, or null if it has touched none.</summary>
    private static async Task<string?> CleanUpAsync(
        GuestHandle handle,
        IReadOnlyCollection<string> keys,
        IReadOnlyList<PendingValue> before,
        CancellationToken cancellationToken
    )
    {
        if (await TryReadAsync(handle, cancellationToken) is not { } after)
        {
            return "the edit failed, and may still apply at the next start. Check the guest's pending changes.";
        }

        // Proxmox also removes a deleted device from the boot order.
        var touched = keys.Append("boot")
            .Distinct()
            .Where(key => GetState(before, key) != GetState(after, key))
            .ToList();
        var pending = touched.FindAll(key => after.Any(row => row.Key == key && PendingChanges.IsPending(row)));
        var applied = touched.FindAll(key => GetState(before, key).Value != GetState(after, key).Value);
        // A revert would also discard what a user had left pending for the same setting.
        var own = pending.FindAll(key => !before.Any(row => row.Key == key && PendingChanges.IsPending(row)));
        var reverted = own.Count == 0 ? [] : await RevertAsync(handle, own, cancellationToken);
        var remaining = pending.Except(reverted).ToList();
        string?[] sentences =
        [
            reverted.Count == 0
                ? null
                : $"Jarvis reverted the change to {PlanText.FormatList(reverted)} that was left pending.",
            remaining.Count == 0
                ? null
                : $"The change to {PlanText.FormatList(remaining)} is pending until the next start. Revert it on the Hardware tab.",
            applied.Count == 0 ? null : $"The change to {PlanText.FormatList(applied)} took effect.",
        ];
        var text = string.Join(' ', sentences.OfType<string>());
        return text.Length == 0 ? null : $"the edit failed. {text}";
    }

    /// <summary>Returns the settings that are no longer pending.</summary>
    private static async Task<List<string>> RevertAsync(
        GuestHandle handle,
        List<string> keys,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await SendAsync(handle, "revert", keys, cancellationToken);
        }
        catch (ProxmoxException)
        {
            // The next read shows what is still pending.
        }

        var stillPending = await PendingChanges.ReadKeysAsync(handle, cancellationToken);
        return stillPending is null ? [] : [.. keys.Except(stillPending)];
    }

    private static async Task<IReadOnlyList<PendingValue>?> TryReadAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await PendingChanges.GetRowsAsync(handle, cancellationToken);
        }
        catch (ProxmoxException)
        {
            return null;
        }
    }
}
