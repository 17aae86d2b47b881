using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Edits the definition of a storage. <see cref="StorageRules"/> has the checks.</summary>
internal sealed class StorageEditor(TargetRefresher refresher, TimeProvider time) : SettingEditor
{
    private const string Password = "password";

    /// <summary>The nodes report the state of their storages every 10 seconds.</summary>
    private const int MaxStatusReads = 7;

    private static readonly TimeSpan StatusInterval = TimeSpan.FromSeconds(2);

    /// <summary>A change of these would send the stored password to another server or account.</summary>
    private static readonly string[] LoginKeys = ["port", "fingerprint", "username", "domain"];

    public override IReadOnlyList<string> Kinds => ["storage"];

    public static bool HasPassword(RequestParameters? storage) =>
        storage?.Find("type") is "pbs" || (storage?.Find("type") is "cifs" && storage.ContainsKey("username"));

    public override RequestParameters? Apply(SettingEdit edit)
    {
        var after = base.Apply(edit);
        if (edit.Call.Values.Find(Password) is "" || edit.Call.Values.Find("username") is "")
        {
            throw edit.Forbid("a login cannot be removed. Remove the storage, and add it again.");
        }

        if (edit.SecretKey is not null && !HasPassword(after))
        {
            throw edit.Forbid("a password needs a user name.");
        }

        if (HasPassword(after) && Array.Exists(LoginKeys, key => edit.Before?.Find(key) != after!.Find(key)))
        {
            edit.Call.Values[Password] = after![Password] = [SettingParameter.AskUser];
        }

        return after;
    }

    public override async Task SendAsync(
        SettingEdit edit,
        RequestParameters request,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await base.SendAsync(edit, request, run, cancellationToken);

        // The next step of a job, such as a backup job, needs the storage's state.
        await refresher.PublishAsync(edit.Cluster, edit.Client);
        for (var read = 0; read < MaxStatusReads && ListNodes(edit, StorageStatus.Unknown).Count > 0; read++)
        {
            await Task.Delay(StatusInterval, time, cancellationToken);
            await refresher.PublishAsync(edit.Cluster, edit.Client);
        }
    }

    public override async Task<Verification> VerifyAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        // Proxmox never returns a storage's password.
        var stored = (await ReadAsync(edit, cancellationToken)).Item;
        var compared = Compare(
            edit,
            stored is null ? null : Merge(stored, Select(edit.Call.Values, key => key is Password))
        );
        List<string> unready =
        [
            .. ListNodes(edit, StorageStatus.Unknown),
            .. ListNodes(edit, StorageStatus.Unavailable),
        ];
        return compared.State switch
        {
            VerificationState.Verified when unready.Count > 0 => Verification.NotConfirmed(
                $"{compared.Detail}, but it is not available on {DisplayFormat.List(unready)}"
            ),
            VerificationState.Verified when edit.SecretKey is not null && edit.Before is not null =>
                Verification.Unverifiable("Proxmox does not return or test a storage's new password"),
            _ => compared,
        };
    }

    /// <summary>The earlier password is unknown.</summary>
    public override SettingCall? CreateUndo(SettingEdit edit) =>
        edit.Before is not null && (edit.SecretKey is not null || (edit.After is null && HasPassword(edit.Before)))
            ? null
            : base.CreateUndo(edit);

    /// <summary>Drops the settings that Proxmox adds to a network storage, and refuses in a request.</summary>
    protected override RequestParameters Normalize(SettingObject row, RequestParameters values)
    {
        var storage = base.Normalize(row, values);
        if (storage.Find("type") is not ("dir" or "lvm" or "btrfs"))
        {
            storage.Remove("shared");
        }

        if (storage.Find("type") is "nfs" or "cifs" && storage.Find("path") == HostFolders.GetMountPath(storage))
        {
            storage.Remove("path");
        }

        return storage;
    }

    private static List<string> ListNodes(SettingEdit edit, StorageStatus status)
    {
        var view = edit.Cluster.Unfiltered.View;
        var isEnabled = edit.After is not null && edit.After.Find("disable") is not "1";
        return
        [
            .. from node in view.Nodes
            where isEnabled && node.Status is NodeStatus.Online
            where view.Storages.Any(s => s.Name == edit.Call.Id && !s.Missing && s.StatusOn(node.Name) == status)
            select node.Name,
        ];
    }
}
