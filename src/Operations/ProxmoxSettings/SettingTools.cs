using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Guests;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>The tool that changes the Proxmox settings which have no tool of their own.</summary>
internal sealed class SettingTools(TargetResolver resolver, SettingChanger changer)
{
    private const int FiveMinutes = 300;

    [Tool(
        Tier.Red,
        AdminApproves = true,
        Scope = ScopeAccess.WholeClusters,
        TimeoutSeconds = FiveMinutes,
        PlansManyGuests = true,
        Raise = nameof(Raise),
        Outline = nameof(Outline)
    )]
    [ClusterWide]
    [Description(
        "Changes a Proxmox setting through its API, with a plan, a read-back and an undo: guest options (protection, "
            + "CPU limit, virtiofs, DNS, cloud-init), pools and their members, storages, PCI, USB and directory mappings, "
            + "guest firewalls with aliases, IP sets and groups, and the removal of backup and replication jobs. "
            + "A guest's node can be *. For a password, pass true: the user types it."
    )]
    [Examples(
        "add an NFS share as a storage",
        "put {guest} in the pool {name}",
        "create a resource pool",
        "add a firewall rule to {guest}",
        "create an IP set or alias",
        "remove the nightly backup job",
        "delete the replication job of {guest}",
        "disable the storage {storage}",
        "turn on the protection flag of {guest}",
        "share a host folder with {guest} through virtiofs",
        "create a PCI resource mapping",
        "set a CPU limit for {guest}"
    )]
    [ReadBack("the changed object")]
    [Title("Change Proxmox setting")]
    [Phrase("{setting_change}", "change a Proxmox setting")]
    [OfferedTo(Audiences.LargeChat)]
    [Traits(
        ToolTraits.NotSchedulable
            | ToolTraits.NotInRunbooks
            | ToolTraits.RechecksRecommendations
            | ToolTraits.PublicPlan
            | ToolTraits.StaysInSimulator
    )]
    [Destructive(Argument = "method", Values = [SettingObject.Delete])]
    public Task<Planned<SettingReport>> ProxmoxChangeAsync(
        [Description("POST, PUT or DELETE"), ExampleValues("POST", "PUT", "DELETE"), Length(3, 6)] string method,
        [Description("e.g. /storage"), ExampleValues("/storage"), Length(1, PathTemplate.MaxPathLength)] string path,
        CallOrigin origin,
        ApiArguments? @params = null,
        [Description(GuestLogin.PasswordDescription), Length(1, 256)] SecretText? password = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) =>
        changer.PlanAsync(
            Parse(method, path, @params, origin),
            GetCluster(cluster),
            password,
            origin,
            cancellationToken
        );

    private static SettingCall Parse(string method, string path, ApiArguments? parameters, CallOrigin origin) =>
        SettingCall.Parse(method.ToUpperInvariant(), path, parameters?.Json, origin);

    /// <summary>Null for a call that its plan refuses.</summary>
    private static SettingCall? TryParse(string method, string path, ApiArguments? parameters)
    {
        try
        {
            return Parse(method, path, parameters, CallOrigin.Undo);
        }
        catch (WrongStateException)
        {
            return null;
        }
    }

    private static Raised? Raise(string method, string path, ApiArguments? @params) =>
        TryParse(method, path, @params) is { } call
        && call.Values.Keys.Any(key => call.Object.FindParameter(key)!.IsOrange)
            ? new(Tier.Orange, "it decides who can log in to the guest")
            : null;

    private static StepOutline Outline(
        string method,
        string path,
        ApiArguments? @params,
        ClusterKey? cluster,
        CallOrigin origin
    ) =>
        TryParse(method, path, @params) is { } call
            ? new()
            {
                Item = call.Item,
                RemovesAt = FirewallRuleEditor.FindRemovedPosition(call),
                Targets = [.. SettingChanger.ListTargets(call, cluster?.Value)],
                Effect = Effect.Changes,
                Changes = SettingPlanText.ListValues(call),
                Warnings =
                [
                    .. SettingPlanText.ListWarnings(call),
                    .. SettingPlanText.MayPrune(call) ? [SettingPlanText.Prunes] : (PlanWarning[])[],
                ],
                // An earlier step can shift the positions, so the approver must see the rule itself.
                NeedsPlan = origin is not CallOrigin.Undo && call.Path["pos"] is not null,
                // The password of a removed storage is lost.
                Undo = call is { Kind: "storage", Method: SettingObject.Delete }
                    ? null
                    : "restore the earlier settings",
            }
            : new();

    private LiveCluster GetCluster(ClusterKey? key) =>
        resolver.GetClusters(key) is [var only]
            ? only
            : throw StateErrors.Permanent("Several clusters are configured. Specify the cluster.", "cluster");
}
