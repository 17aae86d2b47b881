using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.FormOptions;
using Jarvis.Operations.Guests;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Automation.BulkActions;

public sealed record PurposeEntry(GuestRef Guest, [Length(1, GuestPurpose.MaxLength)] string Purpose);

/// <summary>Writes the purposes of many guests into their notes, with one plan and one approval.</summary>
internal sealed class GuestPurposeTools(
    TargetResolver resolver,
    ConfigEditRunner edits,
    GuestSequence sequence,
    IProtectionReader protections,
    PrivilegeCheck privileges
)
{
    private const int TwoHours = 7200;

    [
        Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TwoHours, PlansManyGuests = true),
        ClusterWide,
        Description(
            "Fills in the notes of many guests on one approval: puts a one-line purpose at the top of each guest's "
                + "notes, and keeps the rest. The lab record shows it."
        )
    ]
    [Examples(
        "fill in the notes of all guests",
        "write down what each guest is for",
        "add a purpose to every guest without notes",
        "set the purposes of my guests",
        "give each VM and container a one-line description",
        "fill in the missing purposes in the lab record"
    )]
    [ReadBack("each guest's notes", MayChangeNothing = true)]
    [Phrase("set the purpose of {guests}", "set the purposes of guests")]
    [Traits(ToolTraits.PublicPlan | ToolTraits.NotSchedulable | ToolTraits.NotInRunbooks)]
    [ReportsTargets]
    public async Task<Planned> SetGuestPurposesAsync(
        [Length(1, BulkChangeRules.MaxGuests)] PurposeEntry[] purposes,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var live = SelectedGuests.GetCluster(resolver, cluster);
        var entries = Resolve(live, purposes)
            .ConvertAll(entry =>
                (entry.Guest, entry.Purpose, Skip: BulkChangeRules.FindSkip(live, entry.Guest, protections))
            );
        var skips = entries.Select(entry => entry.Skip).OfType<PlanWarning>().ToList();
        var planned = entries.FindAll(entry => entry.Skip is null);
        if (planned.Count == 0)
        {
            throw BulkChangeRules.CreateRefusal("No guest's notes can be changed.", skips);
        }

        var sample = planned.Take(BulkChangeRules.MaxCheckedForPrivileges).Select(entry => entry.Guest);
        await privileges.RequireOnGuestsAsync(
            live,
            "set_guest_purposes",
            sample,
            "VM.Config.Options",
            cancellationToken
        );
        var plan = new Plan
        {
            Summary =
                $"Write a purpose into the notes of {Plural.Format(planned.Count, "guest")} in {live.Entry.Name}.",
            Changes =
            [
                .. planned.Select(entry => new Change(entry.Guest.DisplayName, null, entry.Purpose)
                {
                    IsUntrusted = true,
                }),
            ],
            Touches = [.. planned.Select(entry => GuestSequence.ToTarget(live.Key, entry.Guest.Vmid, Effect.Changes))],
            WarningDetails =
            [
                .. skips,
                PlanWarning.Note("A first line that starts with “Purpose:” is replaced. The other notes are kept."),
            ],
            Undo = "edit the first line of each guest's notes",
        };
        var byVmid = planned.ToDictionary(entry => entry.Guest.Vmid, entry => entry.Purpose);
        return new(plan, (run, cancellationToken) =>
        {
            run.RecordExclusions(entries.Select(entry => entry.Guest));
            return sequence.RunAsync(
                run,
                "Set the purpose of",
                handle => WriteAsync(handle, byVmid[handle.Vmid], run, cancellationToken),
                cancellationToken
            );
        });
    }

    private static List<(GuestView Guest, string Purpose)> Resolve(
        LiveCluster cluster,
        IReadOnlyList<PurposeEntry> purposes
    )
    {
        var all = cluster.Current.View.Guests.Where(guest => !guest.Missing).ToList();
        List<(GuestView Guest, string Purpose)> entries = [];
        foreach (var entry in purposes)
        {
            var guest = GuestLookup.Find(cluster, all, entry.Guest);
            var purpose = entry.Purpose.ReplaceLineEndings(" ").Trim();
            if (purpose.Length == 0 || entries.Exists(earlier => earlier.Guest.Vmid == guest.Vmid))
            {
                throw StateErrors.Permanent($"{guest.DisplayName} needs exactly one purpose.", "purposes");
            }

            entries.Add((guest, purpose));
        }

        return entries;
    }

    private async Task<string?> WriteAsync(
        GuestHandle handle,
        string purpose,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await BulkChangeRules.RequireAllowedAsync(run, handle, cancellationToken);
        var config = await handle.ReadConfigAsync(cancellationToken);
        if (GuestPurpose.IsWritten(config.Description, purpose))
        {
            return null;
        }

        var change = new GuestConfigChange
        {
            Description = GuestPurpose.Write(config.Description, purpose),
            Digest = config.Digest,
        };
        await edits.RunAsync(
            handle,
            $"Updating the notes of {handle.DisplayName}",
            ["description"],
            deleted: [],
            async token =>
            {
                await handle.Client.ChangeGuestAsync(handle.Guest.Node, handle.Type, handle.Vmid, change, token);
                return null;
            },
            run,
            cancellationToken
        );
        await run.RequireAsync(async token =>
        {
            var saved = await handle.ReadConfigAsync(token);
            return GuestPurpose.IsWritten(saved.Description, purpose)
                ? Verification.Verified($"the notes of {handle.Guest.DisplayName} have the purpose")
                : Verification.Contradicted($"the notes of {handle.Guest.DisplayName} lack the purpose");
        });
        return "Saved the purpose.";
    }
}
