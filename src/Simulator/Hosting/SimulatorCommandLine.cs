using System.Globalization;
using System.Net;
using Jarvis.Simulator.Scenarios;

namespace Jarvis.Simulator.Hosting;

/// <summary>
/// Parses the command line. Invalid input causes an <see cref="ArgumentException"/> that lists the valid values.
/// </summary>
internal static class SimulatorCommandLine
{
    public const string Usage =
        "--scenario homelab|three-nodes|fleet [--nodes N --guests M] [--listen 127.0.0.1:8006] [--admin-port P] "
        + "[--pbs-port P] [--nut-port P] [--pveum FILE] [--wake-port P] "
        + "[--user root@pam --password S] [--token 'root@pam!test=UUID'] [--seed N] [--speed X] [--single-endpoint] "
        + "[--data DIR] [--clock-origin ISO] [--skip-scheduled-backups] [--terminal] [--pve-version 7|8|9] "
        + "[--vnc-server 127.0.0.1:5901 --vnc-password S] "
        + "[--replay FILE [--replay-cluster N]]";

    private static readonly string[] ScenarioFlags = ["--scenario", "--nodes", "--guests", "--pve-version", "--seed"];

    public static SimulatorOptions Parse(IReadOnlyList<string> args)
    {
        var options = new SimulatorOptions();
        for (var i = 0; i < args.Count; i++)
        {
            var name = args[i];
            var equals = name.StartsWith("--", StringComparison.Ordinal)
                ? name.IndexOf('=', StringComparison.Ordinal)
                : -1;
            string NextValue()
            {
                if (equals > 0)
                {
                    return name[(equals + 1)..];
                }

                return ++i < args.Count ? args[i] : throw new ArgumentException($"{name} needs a value");
            }

            options = (equals > 0 ? name[..equals] : name) switch
            {
                "--scenario" => options with { Scenario = OneOf("--scenario", NextValue(), ScenarioCatalog.Names) },
                "--pve-version" => options with { Version = OneOf("--pve-version", NextValue(), PveRelease.Majors) },
                "--replay" => options with { ReplayFile = NextValue() },
                "--replay-cluster" => options with
                {
                    ReplayCluster = ParseInt("--replay-cluster", NextValue(), 1, 1000),
                },
                "--nodes" => options with { Nodes = ParseInt("--nodes", NextValue(), 1, 250) },
                "--guests" => options with { Guests = ParseInt("--guests", NextValue(), 0, 50_000) },
                "--listen" => options with { Listen = ParseAddress("--listen", NextValue()) },
                "--admin-port" => options with { AdminPort = ParseInt("--admin-port", NextValue(), 0, 65535) },
                "--pbs-port" => options with { PbsPort = ParseInt("--pbs-port", NextValue(), 0, 65535) },
                "--nut-port" => options with { NutPort = ParseInt("--nut-port", NextValue(), 0, 65535) },
                "--user" => options with { User = NextValue() },
                "--pveum" => options with { PveumCommands = ReadCommands(NextValue()) },
                "--wake-port" => options with { WakePort = ParseInt("--wake-port", NextValue(), 1, 65535) },
                "--password" => options with { Password = NextValue() },
                "--token" => options with { Token = NextValue() },
                "--seed" => options with { Seed = ParseInt("--seed", NextValue(), int.MinValue, int.MaxValue) },
                "--speed" => options with { Speed = ParseSpeed(NextValue()) },
                "--clock-origin" => options with { ClockOrigin = ParseTimestamp(NextValue()) },
                "--data" => options with { DataFolder = NextValue() },
                "--single-endpoint" => options with { SingleEndpoint = true },
                "--skip-scheduled-backups" => options with { SkipScheduledBackups = true },
                "--terminal" => options with { Terminal = true },
                "--vnc-server" => options with { VncServer = ParseAddress("--vnc-server", NextValue()) },
                "--vnc-password" => options with { VncPassword = NextValue() },
                _ => throw new ArgumentException($"unknown flag '{name}'; usage: {Usage}"),
            };
        }

        ValidateReplay(options, [.. args.Select(arg => arg.Split('=')[0])]);
        return Validate(options);
    }

    private static void ValidateReplay(SimulatorOptions options, HashSet<string> flags)
    {
        if (options.ReplayFile is null && flags.Contains("--replay-cluster"))
        {
            throw new ArgumentException("--replay-cluster needs --replay FILE");
        }

        if (options.ReplayFile is not null && ScenarioFlags.FirstOrDefault(flags.Contains) is { } flag)
        {
            throw new ArgumentException($"{flag} cannot be combined with --replay: the report defines the cluster");
        }
    }

    private static SimulatorOptions Validate(SimulatorOptions options)
    {
        if (options.Scenario != "fleet" && (options.Nodes ?? options.Guests) is not null)
        {
            throw new ArgumentException("--nodes and --guests require --scenario fleet");
        }

        if ((options.User is null) != (options.Password is null))
        {
            throw new ArgumentException("--user and --password must be used together");
        }

        if ((options.VncServer is null) != (options.VncPassword is null))
        {
            throw new ArgumentException("--vnc-server and --vnc-password must be used together");
        }

        if (options.VncServer is { } vncServer && !IPAddress.IsLoopback(vncServer.Address))
        {
            throw new ArgumentException($"--vnc-server must be a loopback address, not '{vncServer}'");
        }

        if (options.VncPassword is { Length: not ConsolePorts.VncPasswordLength })
        {
            throw new ArgumentException($"--vnc-password must have {ConsolePorts.VncPasswordLength} characters");
        }

        return options;
    }

    private static string OneOf(string flag, string value, IReadOnlyList<string> allowed) =>
        allowed.Contains(value)
            ? value
            : throw new ArgumentException($"{flag} must be one of {string.Join(", ", allowed)}, not '{value}'");

    private static int ParseInt(string flag, string value, int min, int max) =>
        int.TryParse(value, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var n)
        && n >= min
        && n <= max
            ? n
            : throw new ArgumentException($"{flag} must be a whole number from {min} to {max}, not '{value}'");

    private static string ReadCommands(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new ArgumentException($"--pveum cannot read '{path}': {e.Message}", e);
        }
    }

    private static double ParseSpeed(string value) =>
        double.TryParse(value, CultureInfo.InvariantCulture, out var n) && n is > 0 and <= 100_000
            ? n
            : throw new ArgumentException($"--speed must be a number above 0 and at most 100000, not '{value}'");

    private static DateTimeOffset ParseTimestamp(string value) =>
        DateTimeOffset.TryParse(value, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var at)
            ? at
            : throw new ArgumentException(
                $"--clock-origin must be a timestamp such as 2026-01-31T12:00:00Z, not '{value}'"
            );

    private static IPEndPoint ParseAddress(string flag, string value) =>
        value.Contains(':', StringComparison.Ordinal)
        && IPEndPoint.TryParse(value, out var address)
        && address.AddressFamily == System.Net.Sockets.AddressFamily.InterNetwork
            ? address
            : throw new ArgumentException(
                $"{flag} must be an IPv4 address and a port, such as 127.0.0.1:8006, not '{value}'"
            );
}
