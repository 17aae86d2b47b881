using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Proxmox;
using Jarvis.Safety;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Operations.Addresses;
using Jarvis.Server.Platform.Tools;

namespace Jarvis.Server.Operations.Power;

/// <summary>Tools that start, stop, restart, pause and resume guests.</summary>
internal sealed class PowerTools(
    TargetResolver resolver,
    GuestPowerService power,
    ProxmoxTaskRunner taskRunner,
    AddressOwnerFinder owners
)
{
    private const string StatusReadBack = "the guest's status on its node";
    private const string UptimeReadBack = "the guest's status and uptime";
    private const ToolTraits PowerTraits =
        ToolTraits.PublicPlan | ToolTraits.ChangesGuestPower | ToolTraits.SingleRequest;

    [PowerTool(Tier.Yellow, Unrecorded = true, Plan = nameof(PlanStartVmAsync), Outline = nameof(OutlineStart))]
    [Description("Starts a virtual machine.")]
    [Examples(
        "start {guest}",
        "boot the VM {guest}",
        "power on the virtual machine {guest}",
        "bring {guest} back up",
        "fire up {guest}",
        "turn on {guest}",
        "get {guest} running"
    )]
    [ReadBack(StatusReadBack)]
    [Phrase("start {guest}")]
    [Traits(PowerTraits | ToolTraits.EndsWithTask)]
    [OfferedTo(Audiences.SmallChat | Audiences.InvestigationFix)]
    [NeedsPrivileges(AclPaths.Guest, "VM.PowerMgmt", For = GuestKinds.Vm)]
    public Task<UndoableTaskReport> StartVmAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => StartAsync(resolver.GetGuest(guest, cluster), run, cancellationToken);

    [PowerTool(Tier.Yellow, Unrecorded = true, Plan = nameof(PlanStartContainerAsync), Outline = nameof(OutlineStart))]
    [Description("Starts a container.")]
    [Examples(
        "start {guest}",
        "boot the container {guest}",
        "power on the LXC {guest}",
        "bring {guest} back up",
        "fire up the CT {guest}",
        "turn on {guest}",
        "get {guest} running"
    )]
    [ReadBack(StatusReadBack)]
    [Phrase("start {guest}")]
    [Traits(PowerTraits | ToolTraits.EndsWithTask)]
    [OfferedTo(Audiences.SmallChat | Audiences.InvestigationFix)]
    [NeedsPrivileges(AclPaths.Guest, "VM.PowerMgmt", For = GuestKinds.Container)]
    public Task<UndoableTaskReport> StartContainerAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => StartAsync(resolver.GetGuest(guest, cluster), run, cancellationToken);

    [PowerTool(Tier.Red, Unrecorded = true, Plan = nameof(PlanShutdownVmAsync), Outline = nameof(OutlineShutdown))]
    [Description("Shuts down a virtual machine gracefully. Can force a stop after the timeout.")]
    [Examples(
        "shut down {guest}",
        "stop {guest}",
        "turn off the VM {guest}",
        "gracefully power down {guest}",
        "send an ACPI shutdown to {guest}",
        "take {guest} offline"
    )]
    [ReadBack(StatusReadBack)]
    [Title("Shut down VM")]
    [Phrase("shut down {guest}")]
    [Traits(PowerTraits | ToolTraits.EndsWithTask)]
    [OfferedTo(Audiences.SmallChat)]
    [NeedsPrivileges(AclPaths.Guest, "VM.PowerMgmt", For = GuestKinds.Vm)]
    public Task<UndoableTaskReport> ShutdownVmAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        ToolRun run,
        [Range(10, 600)] int timeoutS = GuestPowerService.ShutdownSeconds,
        bool forceAfterTimeout = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => ShutDownAsync(resolver.GetGuest(guest, cluster), timeoutS, forceAfterTimeout, run, cancellationToken);

    [PowerTool(
        Tier.Red,
        Unrecorded = true,
        Plan = nameof(PlanShutdownContainerAsync),
        Outline = nameof(OutlineShutdown)
    )]
    [Description("Shuts down a container gracefully. Can force a stop after the timeout.")]
    [Examples(
        "shut down {guest}",
        "stop {guest}",
        "turn off the container {guest}",
        "gracefully power down the LXC {guest}",
        "halt the CT {guest} cleanly",
        "take {guest} offline"
    )]
    [ReadBack(StatusReadBack)]
    [Title("Shut down container")]
    [Phrase("shut down {guest}")]
    [Traits(PowerTraits | ToolTraits.EndsWithTask)]
    [OfferedTo(Audiences.SmallChat)]
    [NeedsPrivileges(AclPaths.Guest, "VM.PowerMgmt", For = GuestKinds.Container)]
    public Task<UndoableTaskReport> ShutdownContainerAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        ToolRun run,
        [Range(10, 600)] int timeoutS = GuestPowerService.ShutdownSeconds,
        bool forceAfterTimeout = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => ShutDownAsync(resolver.GetGuest(guest, cluster), timeoutS, forceAfterTimeout, run, cancellationToken);

    [PowerTool(Tier.Red, Unrecorded = true, Plan = nameof(PlanStopVmAsync), Outline = nameof(OutlineStop))]
    [Description("Force stops (powers off) a virtual machine. Unsaved data is lost. Prefer shutdown_vm.")]
    [Examples(
        "force stop {guest}",
        "kill the VM {guest}",
        "hard power off {guest}",
        "pull the plug on {guest}",
        "{guest} hangs, force it off"
    )]
    [ReadBack(StatusReadBack)]
    [Destructive]
    [Phrase("stop {guest}")]
    [Traits(PowerTraits | ToolTraits.EndsWithTask)]
    [OfferedTo(Audiences.SmallChat)]
    [NeedsPrivileges(AclPaths.Guest, "VM.PowerMgmt", For = GuestKinds.Vm)]
    public Task<UndoableTaskReport> StopVmAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => StopAsync(resolver.GetGuest(guest, cluster), run, cancellationToken);

    [PowerTool(Tier.Red, Unrecorded = true, Plan = nameof(PlanStopContainerAsync), Outline = nameof(OutlineStop))]
    [Description("Force stops (powers off) a container. Unsaved data is lost. Prefer shutdown_container.")]
    [Examples(
        "force stop {guest}",
        "kill the container {guest}",
        "hard stop the LXC {guest}",
        "pull the plug on {guest}",
        "{guest} hangs, force it off"
    )]
    [ReadBack(StatusReadBack)]
    [Destructive]
    [Phrase("stop {guest}")]
    [Traits(PowerTraits | ToolTraits.EndsWithTask)]
    [OfferedTo(Audiences.SmallChat)]
    [NeedsPrivileges(AclPaths.Guest, "VM.PowerMgmt", For = GuestKinds.Container)]
    public Task<UndoableTaskReport> StopContainerAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => StopAsync(resolver.GetGuest(guest, cluster), run, cancellationToken);

    [PowerTool(Tier.Red, Plan = nameof(PlanRestartVmAsync), Outline = nameof(OutlineRestartVm))]
    [Description("Restarts (reboots) a virtual machine.")]
    [Examples(
        "restart {guest}",
        "reboot the VM {guest}",
        "bounce the virtual machine {guest}",
        "turn {guest} off and on again",
        "give {guest} a kick",
        "power cycle {guest}"
    )]
    [ReadBack(UptimeReadBack)]
    [Title("Reboot VM")]
    [Phrase("reboot {guest}")]
    [Traits(PowerTraits)]
    [OfferedTo(Audiences.SmallChat | Audiences.InvestigationFix)]
    [NeedsPrivileges(AclPaths.Guest, "VM.PowerMgmt", For = GuestKinds.Vm)]
    public Task<TaskReport> RestartVmAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => power.RestartAsync(resolver.GetGuest(guest, cluster), run, cancellationToken);

    [PowerTool(Tier.Red, Plan = nameof(PlanRestartContainerAsync), Outline = nameof(OutlineRestartContainer))]
    [Description("Restarts (reboots) a container.")]
    [Examples(
        "restart {guest}",
        "reboot the container {guest}",
        "bounce the LXC {guest}",
        "turn {guest} off and on again",
        "give {guest} a kick",
        "power cycle the CT {guest}"
    )]
    [ReadBack(UptimeReadBack)]
    [Title("Reboot container")]
    [Phrase("reboot {guest}")]
    [Traits(PowerTraits | ToolTraits.EndsWithTask)]
    [OfferedTo(Audiences.SmallChat | Audiences.InvestigationFix)]
    [NeedsPrivileges(AclPaths.Guest, "VM.PowerMgmt", For = GuestKinds.Container)]
    public Task<TaskReport> RestartContainerAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => power.RestartAsync(resolver.GetGuest(guest, cluster), run, cancellationToken);

    [PowerTool(Tier.Red, Plan = nameof(PlanSuspendVmAsync), Outline = nameof(OutlineSuspend))]
    [Description("Pauses a virtual machine in memory.")]
    [Examples(
        "pause {guest}",
        "suspend {guest}",
        "freeze the VM {guest} for a moment",
        "put {guest} to sleep",
        "hibernate {guest}"
    )]
    [ReadBack(StatusReadBack)]
    [Title("Pause VM")]
    [Phrase("pause {guest}")]
    [Traits(PowerTraits | ToolTraits.EndsWithTask)]
    [NeedsPrivileges(AclPaths.Guest, "VM.PowerMgmt", For = GuestKinds.Vm)]
    public async Task<UndoableTaskReport> SuspendVmAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var report = await taskRunner.RunAsync(
            handle,
            $"Pausing {handle.DisplayName}",
            token => handle.Client.SuspendVmAsync(handle.Guest.Node, handle.Vmid, toDisk: false, token),
            run,
            cancellationToken
        );
        await run.RequirePowerStateAsync(handle, PowerTransition.Suspend.To);
        return UndoableTaskReport.From(report, UndoCall.Create("resume_vm", handle));
    }

    [PowerTool(Tier.Yellow, Plan = nameof(PlanResumeVmAsync), Outline = nameof(OutlineResume))]
    [Description("Resumes a paused virtual machine.")]
    [Examples(
        "resume {guest}",
        "unpause {guest}",
        "unfreeze the VM {guest}",
        "wake {guest} from suspend",
        "let the paused VM continue"
    )]
    [ReadBack(StatusReadBack)]
    [Phrase("resume {guest}")]
    [Traits(PowerTraits | ToolTraits.EndsWithTask)]
    [OfferedTo(Audiences.InvestigationFix)]
    [NeedsPrivileges(AclPaths.Guest, "VM.PowerMgmt", For = GuestKinds.Vm)]
    public async Task<UndoableTaskReport> ResumeVmAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        ToolRun run,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        var report = await taskRunner.RunAsync(
            handle,
            $"Resuming {handle.DisplayName}",
            token => handle.Client.ResumeVmAsync(handle.Guest.Node, handle.Vmid, token),
            run,
            cancellationToken
        );
        await run.RequirePowerStateAsync(handle, PowerTransition.Resume.To);
        return UndoableTaskReport.From(report, UndoCall.Create("suspend_vm", handle));
    }

    private Task<Plan> PlanStartVmAsync(GuestRef guest, ClusterKey? cluster, CancellationToken cancellationToken) =>
        PlanAsync(PowerTransition.Start, GuestType.Qemu, guest, cluster, cancellationToken);

    private Task<Plan> PlanStartContainerAsync(
        GuestRef guest,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    ) => PlanAsync(PowerTransition.Start, GuestType.Lxc, guest, cluster, cancellationToken);

    private Task<Plan> PlanShutdownVmAsync(
        GuestRef guest,
        int timeoutS,
        bool forceAfterTimeout,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    ) =>
        PlanAsync(
            PowerTransition.ShutDownWithTimeout(timeoutS, forceAfterTimeout, IsHaManaged(guest, cluster)),
            GuestType.Qemu,
            guest,
            cluster,
            cancellationToken
        );

    private Task<Plan> PlanShutdownContainerAsync(
        GuestRef guest,
        int timeoutS,
        bool forceAfterTimeout,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    ) =>
        PlanAsync(
            PowerTransition.ShutDownWithTimeout(timeoutS, forceAfterTimeout, IsHaManaged(guest, cluster)),
            GuestType.Lxc,
            guest,
            cluster,
            cancellationToken
        );

    private Task<Plan> PlanStopVmAsync(GuestRef guest, ClusterKey? cluster, CancellationToken cancellationToken) =>
        PlanAsync(PowerTransition.Stop, GuestType.Qemu, guest, cluster, cancellationToken);

    private Task<Plan> PlanStopContainerAsync(
        GuestRef guest,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    ) => PlanAsync(PowerTransition.Stop, GuestType.Lxc, guest, cluster, cancellationToken);

    private Task<Plan> PlanRestartVmAsync(GuestRef guest, ClusterKey? cluster, CancellationToken cancellationToken) =>
        PlanAsync(PowerTransition.Restart, GuestType.Qemu, guest, cluster, cancellationToken);

    private Task<Plan> PlanRestartContainerAsync(
        GuestRef guest,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    ) =>
        PlanAsync(
            PowerTransition.RestartContainer(GuestPowerService.ShutdownTimeout),
            GuestType.Lxc,
            guest,
            cluster,
            cancellationToken
        );

    private Task<Plan> PlanSuspendVmAsync(GuestRef guest, ClusterKey? cluster, CancellationToken cancellationToken) =>
        PlanAsync(PowerTransition.Suspend, GuestType.Qemu, guest, cluster, cancellationToken);

    private Task<Plan> PlanResumeVmAsync(GuestRef guest, ClusterKey? cluster, CancellationToken cancellationToken) =>
        PlanAsync(PowerTransition.Resume, GuestType.Qemu, guest, cluster, cancellationToken);

    private static StepOutline OutlineStart() => PowerTransition.Start.CreateOutline();

    private static StepOutline OutlineShutdown(int timeoutS, bool forceAfterTimeout) =>
        PowerTransition.ShutDownWithTimeout(timeoutS, forceAfterTimeout, isHaManaged: false).CreateOutline();

    private static StepOutline OutlineStop() => PowerTransition.Stop.CreateOutline();

    private static StepOutline OutlineRestartVm() => PowerTransition.Restart.CreateOutline();

    private static StepOutline OutlineRestartContainer() =>
        PowerTransition.RestartContainer(GuestPowerService.ShutdownTimeout).CreateOutline();

    private static StepOutline OutlineSuspend() => PowerTransition.Suspend.CreateOutline();

    private static StepOutline OutlineResume() => PowerTransition.Resume.CreateOutline();

    private bool IsHaManaged(GuestRef guest, ClusterKey? cluster) =>
        resolver.GetGuest(guest, cluster).Guest.HaState is not (null or "ignored");

    private async Task<Plan> PlanAsync(
        PowerTransition transition,
        GuestType type,
        GuestRef guest,
        ClusterKey? cluster,
        CancellationToken cancellationToken
    )
    {
        var handle = resolver.GetGuest(guest, cluster);
        if (handle.Type != type)
        {
            throw new WrongStateException(
                $"{handle.DisplayName} is not a {(type == GuestType.Qemu ? "VM" : "container")}. "
                    + $"Use the tool for the other guest type."
            )
            {
                Kind = StateErrorKind.Permanent,
            };
        }

        var status = await handle.Client.GetGuestStatusNowAsync(
            handle.Guest.Node,
            handle.Type,
            handle.Vmid,
            cancellationToken
        );
        var plan = transition.CreatePlan(handle, status);
        if (transition == PowerTransition.Start)
        {
            var addressWarnings = await owners.WarnOfStartAsync(handle, cancellationToken);
            return plan with { WarningDetails = [.. addressWarnings, .. plan.WarningDetails] };
        }

        return
            transition == PowerTransition.Stop
            && await HardStop.DescribeRunningTaskAsync(handle, cancellationToken) is { } warning
            ? plan with
            {
                WarningDetails = [.. plan.WarningDetails, warning],
            }
            : plan;
    }

    private async Task<UndoableTaskReport> StartAsync(
        GuestHandle handle,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await power.StartAsync(handle, run, cancellationToken);
        var shutdown = handle.Type is GuestType.Qemu ? "shutdown_vm" : "shutdown_container";
        return UndoableTaskReport.From(report, UndoCall.Create(shutdown, handle));
    }

    private async Task<UndoableTaskReport> ShutDownAsync(
        GuestHandle handle,
        int seconds,
        bool force,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await power.ShutDownAsync(handle, TimeSpan.FromSeconds(seconds), force, run, cancellationToken);
        return UndoableTaskReport.From(report, CreateStartCall(handle));
    }

    private async Task<UndoableTaskReport> StopAsync(
        GuestHandle handle,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await power.StopAsync(handle, run, cancellationToken);
        return UndoableTaskReport.From(report, CreateStartCall(handle));
    }

    private static UndoCall CreateStartCall(GuestHandle handle) =>
        UndoCall.Create(handle.Type is GuestType.Qemu ? "start_vm" : "start_container", handle);
}
