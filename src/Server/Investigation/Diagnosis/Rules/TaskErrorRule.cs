using System.Text.RegularExpressions;

namespace Jarvis.Server.Investigation.Diagnosis.Rules;

/// <summary>Reports the error of a failed backup or start that no other rule explains.</summary>
internal static partial class TaskErrorRule
{
    /// <summary>Part of an error, and the next step for it. The first match is used.</summary>
    private static readonly (string Error, string NextStep)[] NextSteps =
    [
        ("hook", "Run the hook script by hand, and fix it or remove it."),
        ("guest-", "Restart the QEMU guest agent in the VM, or turn off freeze on backup in the agent's options."),
        ("global lock", "Another backup was still running on the node. Schedule the jobs so that they do not overlap."),
        ("is locked", "Another task had locked the guest. Try again when that task has finished."),
        ("can't lock file", "Wait for the guest's other task to finish, or stop that task. Then try again."),
        ("quorum", "Bring enough nodes online to restore quorum (pvecm status)."),
        ("fingerprint", "Compare the storage's fingerprint with the backup server's certificate, and update it."),
        ("owner check", "Change the owner of the backup group on the backup server to the storage's user."),
        ("permission", "Check the storage's credentials and the permissions of its user or folder."),
        ("unauthorized", "Check the storage's user name and password or token."),
        ("bridge '", "Create the bridge on the node, or select another bridge for the guest's network device."),
        (".iso'", "Upload the ISO image again, or eject it from the VM's CD/DVD drive."),
        ("pci", "Check that the PCI device exists, that IOMMU is enabled and that no other VM uses the device."),
        ("KVM virtualisation", "Enable virtualization in the node's firmware settings."),
        ("vcpus allowed", "Give the VM at most as many cores as the node has."),
        ("does not exist", "Restore the missing volume or device, or remove it from the guest's configuration."),
        ("broken pipe", "The target stopped accepting data. Check its free space and the connection to it."),
        ("startup for container", "Run pct start with --debug on the node to see the full error."),
    ];

    public static RuleMatch? Match(Fault fault)
    {
        // "job errors" means only that the log, which could not be read, has the error.
        if (fault.Failure is not { Error: not ("job errors" or "unexpected status" or "") } failure)
        {
            return null;
        }

        // The exit status of a start often says only that QEMU or LXC failed, and an earlier line says why.
        var detail = IsVague(failure)
            ? failure.Lines.FirstOrDefault(line =>
                Detail().IsMatch(line) && !line.Contains(failure.Error, StringComparison.Ordinal)
            )
            : null;
        var error = detail ?? failure.Error;
        var nextStep = NextSteps
            .FirstOrDefault(entry =>
                $"{detail} {failure.Error}".Contains(entry.Error, StringComparison.OrdinalIgnoreCase)
            )
            .NextStep;
        return new(
            fault.Symptom is Symptom.BackupFailed ? Causes.BackupError : Causes.StartError,
            $"The error was: {error.TrimEnd('.')}.",
            nextStep ?? "Read the task's log, fix the error and try again.",
            [.. failure.Lines.TakeLast(4).Prepend(detail).OfType<string>().Distinct().Select(failure.Quote)]
        );
    }

    public static bool IsVague(TaskFailure failure) => VagueError().IsMatch(failure.Error);

    [GeneratedRegex(@"QEMU exited with code|startup for container|^start failed: command ")]
    private static partial Regex VagueError();

    [GeneratedRegex(@"^kvm: (?!warning)|error|fail|does not|cannot|no such|unsupported", RegexOptions.IgnoreCase)]
    private static partial Regex Detail();
}
