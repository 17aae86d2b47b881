using System.Globalization;
using System.Runtime.InteropServices;
using Jarvis.Platform.Core;
using AmbientScope = Jarvis.Safety.AmbientScope;

namespace Jarvis.Server.Cli;

/// <summary>Defines and dispatches the <c>jarvis</c> commands. The default command is <c>serve</c>.</summary>
internal static class CliCommands
{
    internal const int UsageError = 64;
    internal const int Failed = 1;
    internal const int Interrupted = 130;

    private static readonly (string, string) DataOption = (
        "--data=",
        "the data folder (default ./data; /var/lib/jarvis/data for the package)"
    );

    private static readonly (string, string) WatcherDataOption = (
        "--data=",
        "the watcher's folder (default ./watcher; /var/lib/jarvis/watcher for the package)"
    );
    private static readonly (string, string) PassphraseOption = (
        "--passphrase-file=",
        "a file whose first line is the passphrase of the encrypted backup"
    );

    public static IReadOnlyList<CommandDefinition> All { get; } =
    [
        new(
            "serve",
            " [options]",
            "Runs the server. This is the default command.",
            [
                ("--listen=", "ADDRESS, PORT or ADDRESS:PORT; non-loopback addresses use TLS"),
                ("--behind-proxy=", "comma-separated networks of the reverse proxy, such as 10.0.0.5/32"),
                ("--port=", "the port (default 5080)"),
                DataOption,
                ("--web=", "the folder of the built web UI"),
            ],
            0,
            ServeCommand.RunAsync
        ),
        // Before "watch", because the first command whose words match is chosen.
        new(
            "watch pair",
            " ADDRESS CODE [options]",
            "Pairs this machine as a watcher, with the command from Settings → Watchers.",
            [
                ("--fingerprint=", "the SHA-256 fingerprint of the main instance's certificate authority"),
                WatcherDataOption,
            ],
            2,
            WatchCommands.PairAsync
        ),
        new(
            "watch",
            " [options]",
            "Runs the watcher, which sends alerts while the main instance is down.",
            [WatcherDataOption],
            0,
            WatchCommands.WatchAsync
        ),
        new(
            "doctor",
            " [options]",
            "Checks settings, files, databases, certificates and clusters, and suggests fixes.",
            [DataOption, ("--report [FILE]", "writes the clusters' redacted API responses to a file for a bug report")],
            0,
            DoctorCommand.RunAsync
        ),
        new(
            "health",
            " [options]",
            "Checks that the running server is ready; exits with 0 if it is and 1 otherwise.",
            [("--port=", "the server's port (default 5080)")],
            0,
            HealthCommand.RunAsync
        ),
        new(
            "backup",
            " FILE|FOLDER [options]",
            "Backs up the data folder to a single file; the server may be running.",
            [
                DataOption,
                ("--keep=", "afterwards, delete all but this many timestamped backups in the folder"),
                ("--encrypt", "encrypt with a passphrase from the terminal or standard input"),
                PassphraseOption,
            ],
            1,
            BackupCommands.BackupAsync
        ),
        new(
            "restore",
            " FILE [options]",
            "Restores the data folder from a backup; the server must not be running.",
            [
                DataOption,
                ("--replace", "move an existing, non-empty data folder aside first"),
                ("--recovery-key-file=", "a file with the recovery key, instead of the terminal or standard input"),
                PassphraseOption,
            ],
            1,
            BackupCommands.RestoreAsync
        ),
        new(
            "accept-loss",
            " FILE [options]",
            "Continues without a lost or damaged database or key; the server must not be running.",
            [DataOption],
            1,
            AcceptLossCommand.RunAsync
        ),
        new(
            "secrets rotate",
            " [options]",
            "Encrypts the stored secrets with a new key; the server must not be running.",
            [DataOption, ("--store-in-data-folder", "stop using an external key")],
            0,
            RotateSecretsCommand.RunAsync
        ),
        new(
            "ssh setup",
            " CLUSTER [options]",
            "Generates a cluster's SSH key and prints the command to run on a node; the server must not be running.",
            [DataOption],
            1,
            SshCommands.SetUpAsync
        ),
        new(
            "ssh trust",
            " CLUSTER [options]",
            "Accepts the host keys in that command's output, from standard input; the server must not be running.",
            [DataOption],
            1,
            SshCommands.TrustAsync
        ),
        new(
            "audit verify",
            " [options]",
            "Verifies that no audit log row was changed, removed or inserted.",
            [DataOption],
            0,
            AuditVerifyCommand.RunAsync
        ),
        new(
            "rebuild",
            " [options]",
            "Rebuilds alerts, incidents and recommendations from the event log; the server must not be running.",
            [DataOption],
            0,
            RebuildCommand.RunAsync
        ),
        new(
            "eval",
            " --model NAME [options]",
            "Runs test scenarios against a model on a simulated cluster and prints its score.",
            [
                ("--model=", "a model's name or ID from the settings, or built-in"),
                ("--cases=", "run the YAML scenarios in this folder instead"),
                ("--scenario=", "only these scenarios, separated by commas; jobs selects all jobs"),
                ("--timeout=", "time per scenario, in seconds or as 90s or 5m (default 300)"),
                ("--max-usd=", "stop once a paid model has cost this much (default 2)"),
                ("--verbose", "print each conversation and its tool calls"),
                DataOption,
            ],
            0,
            EvalCommand.RunAsync
        ),
        new(
            "keyword reset",
            " [options]",
            "Removes the approval passphrase, so that an administrator can set a new one in the settings.",
            [DataOption],
            0,
            ResetPassphraseCommand.RunAsync
        ),
        new(
            "admin reset-password",
            " [options]",
            "Sets a new password, read from the terminal, standard input or a file, and ends the account's sessions.",
            [
                ("--user=", "the account (default admin)"),
                ("--password-file=", "a file whose first line is the new password"),
                ("--keep-access", "do not revoke the account's API keys, connected apps and wall links"),
                DataOption,
            ],
            0,
            ResetPasswordCommand.RunAsync
        ),
        new(
            "admin reset-factors",
            " [options]",
            "Removes an account's passkeys, authenticator app and recovery codes, and ends its sessions.",
            [("--user=", "the account (default admin)"), DataOption],
            0,
            ResetFactorsCommand.RunAsync
        ),
    ];

    /// <returns>0 on success, 64 for a usage error, otherwise the command's exit code.</returns>
    public static async Task<int> RunAsync(
        string[] args,
        CommandConsole commandConsole,
        CancellationToken cancellationToken
    )
    {
        if (args is ["--version"])
        {
            await commandConsole.Output.WriteLineAsync($"jarvis {ProductVersion.Text}");
            return 0;
        }

        if (args is ["-h" or "--help" or "help"])
        {
            await commandConsole.Output.WriteAsync(FormatHelp());
            return 0;
        }

        var (command, rest) = Find(args);
        if (command is null)
        {
            await commandConsole.Error.WriteLineAsync($"jarvis: Unknown command '{args[0]}'.\n\n{FormatHelp()}");
            return UsageError;
        }

        if (rest.Any(a => a is "-h" or "--help"))
        {
            await commandConsole.Output.WriteAsync(command.Help);
            return 0;
        }

        var (parsed, error) = CommandLine.Parse(command, rest, commandConsole);
        if (parsed is not null)
        {
            return await RunAsync(command, parsed, cancellationToken);
        }

        await commandConsole.Error.WriteLineAsync($"jarvis: {error}\n\n{command.Help}");
        return UsageError;
    }

    internal static async Task<int> RunAsync(
        CommandDefinition command,
        ParsedArguments parsed,
        CancellationToken cancellationToken
    )
    {
        // A command has no account: its user can read the whole data folder.
        using var unscoped = AmbientScope.Enter(null);
        try
        {
            return await RunInterruptiblyAsync(command, parsed, cancellationToken);
        }
        catch (Exception e) when (CommandFailures.Describe(command.Name, e) is { } failure)
        {
            await parsed.Console.Error.WriteLineAsync($"jarvis: {failure.Message.ReplaceLineEndings(" ")}");
            return failure.ExitCode;
        }
    }

    // A signal cancels the command, so that it can shut down in order and clean up partial files.
    private static async Task<int> RunInterruptiblyAsync(
        CommandDefinition command,
        ParsedArguments parsed,
        CancellationToken cancellationToken
    )
    {
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, OnSignal);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, OnSignal);
        using var quit = PosixSignalRegistration.Create(PosixSignal.SIGQUIT, OnSignal);
        try
        {
            return await command.Run(parsed, cancellation.Token);
        }
        catch (OperationCanceledException) when (cancellation.IsCancellationRequested)
        {
            await parsed.Console.Error.WriteLineAsync("jarvis: interrupted; nothing was changed.");
            return Interrupted;
        }

        void OnSignal(PosixSignalContext context)
        {
            context.Cancel = true;
            cancellation.Cancel();
        }
    }

    private static (CommandDefinition? Verb, string[] Others) Find(string[] args)
    {
        // --config applies to every command, so it may also precede the command's name.
        var start = args switch
        {
            ["--config", _, ..] => 2,
            [var first, ..] when first.StartsWith("--config=", StringComparison.Ordinal) => 1,
            _ => 0,
        };
        foreach (var command in All)
        {
            var words = command.Name.Split(' ');
            if (args.Skip(start).Take(words.Length).SequenceEqual(words, StringComparer.Ordinal))
            {
                return (command, [.. args.Take(start), .. args.Skip(start + words.Length)]);
            }
        }

        return args.Length == 0 || args[0].StartsWith('-') || args[0].Contains('=', StringComparison.Ordinal)
            ? (All[0], args)
            : (null, []);
    }

    private static string FormatHelp() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"""
            Usage: jarvis [COMMAND] [options]

            {string.Concat(All.Select(v => $"  {v.Name, -22} {v.Description}\n"))}
              COMMAND --help         Shows the options of a command.
              --config FILE          Reads settings from a JSON file.
              --version              {ProductVersion.Text}

            """
        );
}
