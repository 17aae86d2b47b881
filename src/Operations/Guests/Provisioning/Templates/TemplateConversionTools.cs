using System.ComponentModel;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The tool that converts a VM or container to a template.</summary>
internal sealed class TemplateConversionTools(
    TargetResolver resolver,
    ProxmoxTaskRunner taskRunner,
    IGuestScheduleSource schedules
)
{
    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = 1_800)]
    [Description(
        "Converts a stopped VM or container without snapshots to a template, which can be cloned but never started. "
            + "Cannot be undone."
    )]
    [Examples(
        "convert {guest} to a template",
        "turn {guest} into a template",
        "make {guest} a golden image",
        "mark {guest} as a template",
        "qm template {guest}"
    )]
    [ReadBack("the guest's configuration")]
    [Phrase("convert {guest} to a template")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.ChangesVolumes)]
    [NeedsPrivileges(AclPaths.Guest, "VM.Allocate")]
    public async Task<Planned<TaskReport>> ConvertToTemplateAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var name = handle.Guest.DisplayName;
        var status = await TargetResolver.RequireUnlockedAsync(handle, cancellationToken);
        var config = await handle.ReadConfigAsync(cancellationToken);
        if (config["template"] == "1")
        {
            throw StateErrors.AlreadyDone($"{name} is already a template.");
        }

        if (status.Status != "stopped")
        {
            throw new WrongStateException($"{name} is running. Shut it down first.");
        }

        var snapshots = (await handle.ReadSnapshotsAsync(cancellationToken)).Where(s => s.Name != "current").ToList();
        if (snapshots.Count > 0)
        {
            throw new WrongStateException(
                $"A template cannot have snapshots, and {name} has {PlanText.FormatList(snapshots.Take(10).Select(s => s.Name))}. "
                    + "Delete them first, or clone the guest and convert the clone."
            );
        }

        List<PlanWarning> warnings =
        [
            $"This cannot be undone. {name} can no longer be started or have snapshots. To run it again, clone the template.",
            .. CheckHa(handle.Guest),
            .. CheckVolumes(handle, GuestVolume.From(config)),
        ];
        var scheduled = await schedules.GetActionTitlesAsync(handle.Cluster.Key, handle.Vmid, cancellationToken);
        if (scheduled.Count > 0)
        {
            warnings.Add(
                $"Its schedules are kept ({PlanText.FormatList(scheduled)}), but those that start, snapshot or update it "
                    + "will fail. Delete them under Automation."
            );
        }

        warnings.Add(
            PlanWarning.Note("Schedules for a tag, pool or node skip templates. Backup jobs still include them.")
        );
        var plan = new Plan
        {
            Summary = $"Convert {name} to a template.",
            Changes = [new(name, handle.Guest.Type is GuestType.Vm ? "VM" : "container", "template")],
            WarningDetails = warnings,
        };
        return new(plan, (run, cancellationToken) => ConvertAsync(handle, run, cancellationToken));
    }

    private async Task<TaskReport> ConvertAsync(GuestHandle handle, ToolRun run, CancellationToken cancellationToken)
    {
        var name = handle.Guest.DisplayName;
        var report = await taskRunner.RunAsync(
            handle.Cluster,
            handle.Client,
            $"Converting {name} to a template",
            token => handle.Client.ConvertToTemplateAsync(handle.Guest.Node, handle.Type, handle.Vmid, token),
            run,
            cancellationToken
        );
        await run.RequireAsync(async token =>
        {
            var isTemplate = (await handle.ReadConfigAsync(token))["template"] == "1";
            return Verification.FromRead(isTemplate, $"{name} is {(isTemplate ? "a" : "not a")} template");
        });
        return report;
    }

    private static IReadOnlyList<string> CheckHa(GuestView guest) =>
        guest.HaState switch
        {
            null => [],
            "stopped" or "disabled" or "ignored" =>
            [
                "It remains an HA resource, which HA can no longer start. Remove it from HA.",
            ],
            _ => throw new WrongStateException(
                $"HA manages {guest.DisplayName} and may start it, which fails for a template. Remove it from HA first."
            ),
        };

    /// <summary>Proxmox leaves a VM's unsuitable disk as it is, but fails for a container.</summary>
    private static IEnumerable<string> CheckVolumes(GuestHandle handle, IReadOnlyList<GuestVolume> volumes)
    {
        bool CanBecomeBaseImage(GuestVolume volume) =>
            volume.Storage is { } storage
            && StorageTypes.SupportsBaseImages(NodeStorages.Find(handle.Cluster, handle.Guest.Node, storage)?.Type);

        var unsuitable = volumes.Where(v => v.IsDisk && !CanBecomeBaseImage(v)).ToList();
        if (unsuitable.Count > 0)
        {
            var list = PlanText.FormatList(unsuitable.Select(v => $"{v.Slot} ({v.Storage ?? "a path on the node"})"));
            yield return handle.Guest.Type is GuestType.Vm
                ? $"Linked clones will not be possible, because of {list}."
                : throw new WrongStateException(
                    $"Proxmox cannot make a template of {list}. Remove it, or move it to another type of storage."
                );
        }

        foreach (var drive in volumes.Where(v => v.IsCdrom && !v.IsCloudInit && v.Storage is not null))
        {
            yield return $"Every clone will have {Path.GetFileName(drive.Source)} in its CD drive. To avoid that, eject it first.";
        }
    }
}
