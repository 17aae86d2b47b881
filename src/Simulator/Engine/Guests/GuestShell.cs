using System.Globalization;

namespace Jarvis.Simulator.Engine;

/// <summary>Simulates a few common commands inside a guest. Any other command fails with "not found".</summary>
internal sealed class GuestShell(VirtualCluster cluster, VirtualGuest guest)
{
    public (int Exit, string Out, string Err) Run(IReadOnlyList<string> command, string input)
    {
        if (guest.Os == "windows" && command is ["powershell.exe", .., "-Command", var script])
        {
            command = ["sh", "-c", ShellScripts.ParsePowerShell(script)];
        }

        if (guest.Os != "windows" && command is ["sh", "-s"] && AppReportWriter.IsDiscoveryScript(input))
        {
            return (0, new AppReportWriter(cluster, guest).Write(), "");
        }

        if (ShellScripts.IsScript(input, "jarvis-ssh-logins"))
        {
            var log = new GuestFiles(guest).Find("/var/log/auth.log")?.Text ?? "";
            return (0, log.Contains("Accepted ", StringComparison.Ordinal) ? "some\n" : "none\n", "");
        }

        if (new GuestAppUpdates(cluster, guest).Run(command, input) is { } updated)
        {
            return updated;
        }

        if (new GuestChangeScripts(cluster, guest).Run(command, input) is { } changed)
        {
            return changed;
        }

        // The wrapper's arguments are its own name, a timeout and the command.
        if (
            command is ["sh", "-c", var wrapper, _, _, _, ..]
            && wrapper.Contains("# jarvis-app-command ", StringComparison.Ordinal)
        )
        {
            var (exit, text, errors) = Run([.. command.Skip(5)], input);
            return (exit, text + errors, "");
        }

        if (new GuestDiskSpace(cluster, guest).Run(command, input) is { } space)
        {
            return space;
        }

        if (command is ["sh", "-c", var line] && ShellScripts.ParseExec(line) is { } arguments)
        {
            command = arguments;
        }

        if (
            command is ["sh", "-s", "--", ..]
            && new GuestReadScripts(cluster, guest).Run([.. command.Skip(3)], input) is { } read
        )
        {
            return (0, read, "");
        }

        var words =
            command.Count > 2 && command[0].EndsWith("sh", StringComparison.Ordinal) && command[1] is "-c" or "-lc"
                ? command[2].Split(' ', StringSplitOptions.RemoveEmptyEntries)
                : [.. command];
        if (words.Length == 0)
        {
            return (127, "", "no command\n");
        }

        if ((GuestServices.Query(cluster, guest, words) ?? GuestPackages.Run(cluster, guest, words)) is { } state)
        {
            return state;
        }

        var sample = guest.Sample(cluster.Now);
        var name = words[0].Split('/')[^1];
        var output = name switch
        {
            "true" => "",
            "echo" => string.Join(' ', words[1..]) + "\n",
            "cat" when words.Length == 1 => input,
            "cat" when new GuestFiles(guest).Find(words[1]) is { } file => file.Text,
            "hostname" => guest.Name + "\n",
            "whoami" => "root\n",
            "id" => "uid=0(root) gid=0(root) groups=0(root)\n",
            "uname" => $"Linux {guest.Name} {GuestAgentService.GetGuestOs(guest).Kernel} x86_64 GNU/Linux\n",
            "date" => cluster.Now.UtcDateTime.ToString("ddd MMM d HH:mm:ss 'UTC' yyyy", CultureInfo.InvariantCulture)
                + "\n",
            "uptime" => string.Create(
                CultureInfo.InvariantCulture,
                $" up {sample.Uptime / 86400} days, load average: {sample.Cpu * guest.Cpus:F2}, "
                    + $"{sample.Cpu * guest.Cpus:F2}, {sample.Cpu * guest.Cpus * .9:F2}\n"
            ),
            "free" => string.Create(
                CultureInfo.InvariantCulture,
                $"               total        used        free\n"
                    + $"Mem:  {guest.MaxMemory / 1024, 16}{sample.Memory / 1024, 12}"
                    + $"{(guest.MaxMemory - sample.Memory) / 1024, 12}\n"
            ),
            "df" => string.Concat(
                cluster
                    .Agent.GetGuestFileSystems(guest)
                    .Select(f =>
                        string.Create(
                            CultureInfo.InvariantCulture,
                            $"{f.Device}\t{f.Total / 1024}\t{f.Used / 1024}\t{(f.Total - f.Used) / 1024}\t"
                                + $"{f.Used * 100 / Math.Max(1, f.Total)}%\t{f.MountPoint}\n"
                        )
                    )
            ),
            "systemctl" when words.Length > 1 && words[1] == "is-system-running" => "running\n",
            "ps" =>
                "    PID TTY          TIME CMD\n      1 ?        00:00:09 systemd\n    412 ?        00:00:02 qemu-ga\n",
            "ls" => "bin\nboot\ndev\netc\nhome\nopt\nroot\nsrv\ntmp\nusr\nvar\n",
            _ => null,
        };
        if (name == "false")
        {
            return (1, "", "");
        }

        return output is null ? (127, "", $"sh: 1: {words[0]}: not found\n") : (0, output, "");
    }
}
