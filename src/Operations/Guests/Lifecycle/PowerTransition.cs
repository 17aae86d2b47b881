using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>
/// A change of a guest's power state: the state that it requires, the state that it produces, and its plan texts.
/// </summary>
internal sealed record PowerTransition(string Verb, string From, string To, PlanWarning? Warning, string? Undo)
{
    private const string Running = "running";
    private const string Stopped = "stopped";
    private const string Paused = "paused";

    /// <summary>The lock of a hibernated VM, whose memory is saved on disk. Starting the VM resumes it.</summary>
    public const string HibernationLock = "suspended";

    /// <summary>Whether the transition also applies to a paused VM.</summary>
    public bool AllowsPaused { get; init; }

    public static PowerTransition Start { get; } = new("Start", Stopped, Running, null, "shut down the guest");

    public static PowerTransition ShutDown { get; } = new("Shut down", Running, Stopped, null, "start the guest");

    public static PowerTransition Stop { get; } =
        new(
            "Force stop",
            Running,
            Stopped,
            PlanWarning.DataLoss("The guest will be powered off immediately. Unsaved data will be lost."),
            "start the guest"
        )
        {
            AllowsPaused = true,
        };

    public static PowerTransition Restart { get; } =
        new("Reboot", Running, Running, "The guest will be unavailable briefly.", UndoTexts.Restart);

    public static PowerTransition Suspend { get; } =
        new("Pause", Running, Paused, "The VM will stay paused in memory until it is resumed.", "resume the VM");

    public static PowerTransition Resume { get; } = new("Resume", Paused, Running, null, "pause the VM");

    /// <summary>Proxmox kills a container that does not shut down in time for a restart; for a VM the task fails instead.</summary>
    public static PowerTransition RestartContainer(TimeSpan timeout) =>
        Restart with
        {
            Warning = PlanWarning.DataLoss(
                $"The container will be unavailable briefly. If it has not shut down after "
                    + $"{Durations.FormatSeconds(timeout)}, Proxmox kills it and unsaved data is lost."
            ),
        };

    /// <summary>A shutdown that forces a stop, or fails, after the timeout. HA always forces the stop.</summary>
    public static PowerTransition ShutDownWithTimeout(int seconds, bool force, bool isHaManaged)
    {
        if (force)
        {
            return ShutDown with
            {
                Verb = "Shut down or force stop",
                Warning = PlanWarning.DataLoss(
                    $"If the guest has not shut down after {seconds} s, it will be powered off and unsaved data will be lost."
                ),
                AllowsPaused = true,
            };
        }

        if (isHaManaged)
        {
            return ShutDown with
            {
                Warning = PlanWarning.DataLoss(
                    $"HA WILL FORCE STOP the guest if it has not shut down after {seconds} s, even though no "
                        + $"force stop was requested. HA always stops its guests this way. Unsaved data would be lost."
                ),
            };
        }

        return ShutDown;
    }

    public StepOutline CreateOutline() => new() { Warnings = Warning is null ? [] : [Warning], Undo = Undo };

    /// <exception cref="WrongStateException">The guest's current state does not allow the transition.</exception>
    public Plan CreatePlan(GuestHandle handle, LiveGuestStatus status)
    {
        if (status.Template is true)
        {
            throw new WrongStateException($"{handle.DisplayName} is a template and cannot run.");
        }

        var state = GetState(status);
        var hibernated = state == Stopped && status.Lock == HibernationLock;
        var paused = state == Paused && From == Running && AllowsPaused;
        if (hibernated && From != Stopped)
        {
            throw new WrongStateException($"{handle.DisplayName} is hibernated. Start it to resume it.");
        }

        if (state == Paused && From == Running && To != Paused && !paused)
        {
            throw new WrongStateException(
                $"{handle.DisplayName} is paused and cannot respond. Resume it first, or force stop it."
            );
        }

        if (state != From && !paused)
        {
            throw state == To && From != To
                ? StateErrors.AlreadyDone($"{handle.DisplayName} is already {state}.")
                : new WrongStateException($"{handle.DisplayName} is {state}, but must be {From} for this action.")
                {
                    Cause = CauseCode.PowerState,
                };
        }

        // A storage can run full during a backup, whose lock Proxmox ignores for a resume.
        var resumesBackup = From == Paused && status is { Lock: "backup", QmpStatus: "io-error" };
        if (status.Lock is { } lockName && !hibernated && !resumesBackup)
        {
            throw new WrongStateException(
                $"{handle.DisplayName} is locked ({lockName}) by another operation. Wait for it to finish, or remove a stale lock."
            )
            {
                Cause = GuestLock.GetCause(lockName),
            };
        }

        List<PlanWarning> warnings = [];
        if (paused && this != Stop)
        {
            warnings.Add(
                PlanWarning.DataLoss(
                    "The VM is paused and cannot respond, so it will be powered off immediately. Unsaved data will be lost."
                )
            );
        }
        else if (Warning is not null)
        {
            warnings.Add(Warning);
        }

        if (hibernated)
        {
            warnings.Add(PlanWarning.Note("The VM is hibernated and will resume from its saved state."));
        }

        if (handle.Guest.HaState is { } ha && To == Stopped)
        {
            warnings.Add(
                PlanWarning.Note($"The guest is managed by HA ({ha}). Its requested state will be set to stopped.")
            );
        }

        return new()
        {
            Summary = $"{Verb} {handle.DisplayName}.",
            Changes = From == To ? [] : [new("Status", state, To)],
            WarningDetails = warnings,
            Undo = Undo,
        };
    }

    public static bool IsPaused(LiveGuestStatus status) => HaltReasons.FromStatus(status) is not null;

    public static string GetState(LiveGuestStatus status) => IsPaused(status) ? Paused : status.Status ?? "unknown";
}
