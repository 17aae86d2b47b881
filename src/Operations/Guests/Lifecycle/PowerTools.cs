using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Networks;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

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

    [PowerTool(Tier.Yellow, Unrecorded = true, Outline = nameof(OutlineStart))]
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
    public Task<Planned<UndoableTaskReport>> StartVmAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => PlanStartAsync(GetGuest(guest, cluster, ApiGuestType.Qemu), cancellationToken);

    [PowerTool(Tier.Yellow, Unrecorded = true, Outline = nameof(OutlineStart))]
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
    public Task<Planned<UndoableTaskReport>> StartContainerAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => PlanStartAsync(GetGuest(guest, cluster, ApiGuestType.Lxc), cancellationToken);

    [PowerTool(Tier.Red, Unrecorded = true, Outline = nameof(OutlineShutdown))]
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
    public Task<Planned<UndoableTaskReport>> ShutdownVmAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        [Range(10, 600)] int timeoutS = GuestPowerService.ShutdownSeconds,
        bool forceAfterTimeout = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => PlanShutdownAsync(GetGuest(guest, cluster, ApiGuestType.Qemu), timeoutS, forceAfterTimeout, cancellationToken);

    [PowerTool(Tier.Red, Unrecorded = true, Outline = nameof(OutlineShutdown))]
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
    public Task<Planned<UndoableTaskReport>> ShutdownContainerAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        [Range(10, 600)] int timeoutS = GuestPowerService.ShutdownSeconds,
        bool forceAfterTimeout = false,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => PlanShutdownAsync(GetGuest(guest, cluster, ApiGuestType.Lxc), timeoutS, forceAfterTimeout, cancellationToken);

    [PowerTool(Tier.Red, Unrecorded = true, Outline = nameof(OutlineStop))]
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
    public Task<Planned<UndoableTaskReport>> StopVmAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => PlanStopAsync(GetGuest(guest, cluster, ApiGuestType.Qemu), cancellationToken);

    [PowerTool(Tier.Red, Unrecorded = true, Outline = nameof(OutlineStop))]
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
    public Task<Planned<UndoableTaskReport>> StopContainerAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    ) => PlanStopAsync(GetGuest(guest, cluster, ApiGuestType.Lxc), cancellationToken);

    [PowerTool(Tier.Red, Outline = nameof(OutlineRestartVm))]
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
    public async Task<Planned<TaskReport>> RestartVmAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = GetGuest(guest, cluster, ApiGuestType.Qemu);
        var plan = await CreatePlanAsync(PowerTransition.Restart, handle, cancellationToken);
        return new(plan, (run, cancellationToken) => power.RestartAsync(handle, run, cancellationToken));
    }

    [PowerTool(Tier.Red, Outline = nameof(OutlineRestartContainer))]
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
    public async Task<Planned<TaskReport>> RestartContainerAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = GetGuest(guest, cluster, ApiGuestType.Lxc);
        var transition = PowerTransition.RestartContainer(GuestPowerService.ShutdownTimeout);
        var plan = await CreatePlanAsync(transition, handle, cancellationToken);
        return new(plan, (run, cancellationToken) => power.RestartAsync(handle, run, cancellationToken));
    }

    [PowerTool(Tier.Red, Outline = nameof(OutlineSuspend))]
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
    public async Task<Planned<UndoableTaskReport>> SuspendVmAsync(
        [Target(Kind.Guest, Effect = Effect.Interrupts)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = GetGuest(guest, cluster, ApiGuestType.Qemu);
        var plan = await CreatePlanAsync(PowerTransition.Suspend, handle, cancellationToken);
        return new(plan, (run, cancellationToken) => SuspendAsync(handle, run, cancellationToken));
    }

    [PowerTool(Tier.Yellow, Outline = nameof(OutlineResume))]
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
    public async Task<Planned<UndoableTaskReport>> ResumeVmAsync(
        [Target(Kind.Guest, Effect = Effect.Adds)] GuestRef guest,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var handle = GetGuest(guest, cluster, ApiGuestType.Qemu);
        var plan = await CreatePlanAsync(PowerTransition.Resume, handle, cancellationToken);
        return new(plan, (run, cancellationToken) => ResumeAsync(handle, run, cancellationToken));
    }

    private static StepOutline OutlineStart() => PowerTransition.Start.CreateOutline();

    private static StepOutline OutlineShutdown(int timeoutS, bool forceAfterTimeout) =>
        PowerTransition.ShutDownWithTimeout(timeoutS, forceAfterTimeout, isHaManaged: false).CreateOutline();

    private static StepOutline OutlineStop() => PowerTransition.Stop.CreateOutline();

    private static StepOutline OutlineRestartVm() => PowerTransition.Restart.CreateOutline();

    private static StepOutline OutlineRestartContainer() =>
        PowerTransition.RestartContainer(GuestPowerService.ShutdownTimeout).CreateOutline();

    private static StepOutline OutlineSuspend() => PowerTransition.Suspend.CreateOutline();

    private static StepOutline OutlineResume() => PowerTransition.Resume.CreateOutline();

    /// <exception cref="WrongStateException">The guest is of the other type.</exception>
    private GuestHandle GetGuest(GuestRef guest, ClusterKey? cluster, ApiGuestType type)
    {
        var handle = resolver.GetGuest(guest, cluster);
        if (handle.Type != type)
        {
            throw new WrongStateException(
                $"{handle.DisplayName} is not a {(type == ApiGuestType.Qemu ? "VM" : "container")}. "
                    + $"Use the tool for the other guest type."
            )
            {
                Kind = StateErrorKind.Permanent,
            };
        }

        return handle;
    }

    private static async Task<Plan> CreatePlanAsync(
        PowerTransition transition,
        GuestHandle handle,
        CancellationToken cancellationToken
    ) => transition.CreatePlan(handle, await handle.ReadStatusAsync(cancellationToken));

    private async Task<Planned<UndoableTaskReport>> PlanStartAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        var plan = await CreatePlanAsync(PowerTransition.Start, handle, cancellationToken);
        var addressWarnings = await owners.WarnOfStartAsync(handle, cancellationToken);
        plan = plan with { WarningDetails = [.. addressWarnings, .. plan.WarningDetails] };
        return new(plan, (run, cancellationToken) => StartAsync(handle, run, cancellationToken));
    }

    private async Task<Planned<UndoableTaskReport>> PlanShutdownAsync(
        GuestHandle handle,
        int seconds,
        bool force,
        CancellationToken cancellationToken
    )
    {
        var isHaManaged = handle.Guest.HaState is not (null or "ignored");
        var transition = PowerTransition.ShutDownWithTimeout(seconds, force, isHaManaged);
        var plan = await CreatePlanAsync(transition, handle, cancellationToken);
        return new(plan, (run, cancellationToken) => ShutDownAsync(handle, seconds, force, run, cancellationToken));
    }

    private async Task<Planned<UndoableTaskReport>> PlanStopAsync(
        GuestHandle handle,
        CancellationToken cancellationToken
    )
    {
        var plan = await CreatePlanAsync(PowerTransition.Stop, handle, cancellationToken);
        if (await HardStop.DescribeRunningTaskAsync(handle, cancellationToken) is { } warning)
        {
            plan = plan with { WarningDetails = [.. plan.WarningDetails, warning] };
        }

        return new(plan, (run, cancellationToken) => StopAsync(handle, run, cancellationToken));
    }

    private async Task<UndoableTaskReport> StartAsync(
        GuestHandle handle,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var report = await power.StartAsync(handle, run, cancellationToken);
        var shutdown = handle.Type is ApiGuestType.Qemu ? "shutdown_vm" : "shutdown_container";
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

    private async Task<UndoableTaskReport> SuspendAsync(
        GuestHandle handle,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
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

    private async Task<UndoableTaskReport> ResumeAsync(
        GuestHandle handle,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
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

    private static UndoCall CreateStartCall(GuestHandle handle) =>
        UndoCall.Create(handle.Type is ApiGuestType.Qemu ? "start_vm" : "start_container", handle);
}
