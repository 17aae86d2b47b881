using Jarvis.Maintenance.Watchers;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>Pairs and runs a watcher.</summary>
internal static class WatchCommands
{
    private const string FolderKey = "Data:Folder";

    private static readonly TimeSpan PairingTimeout = TimeSpan.FromSeconds(30);

    public static async Task<int> PairAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var (configuration, folder) = LoadSettings(args);
        if (WatchProtocol.ParseAddress(args.Positionals[0]) is not { } address)
        {
            return await FailAsync(args, CliCommands.UsageError, "ADDRESS must be https://HOST:PORT, without a path.");
        }

        var fingerprint = args.Flags.GetValueOrDefault("--fingerprint");
        if (fingerprint is not null && CertificateFingerprint.GetError(fingerprint) is { } fingerprintError)
        {
            return await FailAsync(args, CliCommands.UsageError, $"invalid --fingerprint. {fingerprintError}");
        }

        var protector = SecretsSetup.CreateProtector(configuration);
        if (FindFolderError(folder, protector) is { } folderError)
        {
            return await FailAsync(args, CliCommands.Failed, folderError);
        }

        // Fails before the code is used up if the folder is not writable.
        using var folderLock = folder.AcquireLock();
        Pairing pairing;
        try
        {
            var pin = CertificateFingerprint.NormalizeOptional(fingerprint);
            pairing = await RedeemAsync(address, args.Positionals[1], pin, cancellationToken);
        }
        catch (MainInstanceException e)
        {
            var advice = e.Detail ?? "Check the address, and copy the whole command from Settings → Watchers.";
            return await FailAsync(
                args,
                CliCommands.Failed,
                $"cannot pair with {address.Authority}: {e.Message}. {advice}"
            );
        }

        new WatcherFiles(protector).Save(pairing);
        await args.Console.Output.WriteLineAsync(
            $"Paired with {address.Authority} as the watcher {pairing.Name}, for {Plural.Format(pairing.Tokens.Count, "cluster")}. "
                + $"'jarvis watch' runs it from {folder.Path}."
        );
        return 0;
    }

    public static async Task<int> WatchAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var (configuration, folder) = LoadSettings(args);
        var protector = SecretsSetup.CreateProtector(configuration);
        if (FindFolderError(folder, protector) is { } folderError)
        {
            return await FailAsync(args, HostingSetup.ConfigurationError, folderError);
        }

        if (new WatcherFiles(protector).ReadPairing() is not { } pairing)
        {
            return await FailAsync(
                args,
                HostingSetup.ConfigurationError,
                $"no watcher is paired in {folder.Path}. Run the command from Settings → Watchers first."
            );
        }

        var host = StandbySetup.CreateBuilder(configuration.AsEnumerable(), pairing).Build();
        var checkIns = host.Services.GetRequiredService<CheckInWorker>();

        // A signal does not cancel the start midway, because the host would then not stop the services that have started.
        var lifetime = host.Services.GetRequiredService<IHostApplicationLifetime>();
        await using (cancellationToken.Register(() => lifetime.ApplicationStarted.Register(lifetime.StopApplication)))
        {
            await host.RunAsync(CancellationToken.None);
        }

        return checkIns.IsRevoked
            ? await FailAsync(
                args,
                HostingSetup.ConfigurationError,
                $"the watcher {pairing.Name} was removed in Jarvis, and has deleted its secrets. Pair it again to use it."
            )
            : 0;
    }

    private static async Task<Pairing> RedeemAsync(
        Uri address,
        string code,
        string? fingerprint,
        CancellationToken cancellationToken
    )
    {
        var authority = fingerprint is null
            ? null
            : await MainInstanceClient.FetchAuthorityAsync(address, fingerprint, PairingTimeout, cancellationToken);
        using var client = new MainInstanceClient(address, authority, PairingTimeout, OutboundTransport.Default);
        var response = await client.PairAsync(code, cancellationToken);
        return new(response.Name, address, authority, response.Credential, response.Tokens);
    }

    /// <summary>
    /// The configuration may be that of a server on this machine. A watcher must not use its clusters, whose tokens can
    /// write, or its data folder.
    /// </summary>
    private static (IConfiguration Configuration, DataFolder Folder) LoadSettings(ParsedArguments args)
    {
        var loaded = CommandSettings.Load(args);
        var configured = CommandSettings.GetDataFolder(loaded);
        var isNamed = args.Settings.Any(setting =>
            setting.StartsWith($"--{FolderKey}=", StringComparison.OrdinalIgnoreCase)
        );
        var folder = isNamed ? configured : new DataFolder(configured.File("../watcher"));
        if (PathAccess.IsDenied(folder.File(AppDb.Name)))
        {
            throw new UnauthorizedAccessException($"Access to the watcher's folder {folder.Path} is denied.");
        }

        var configuration = new ConfigurationBuilder()
            .AddInMemoryCollection(loaded.GetSection("Logging").AsEnumerable())
            .AddInMemoryCollection(loaded.GetSection("Secrets").AsEnumerable())
            // An archive would keep the secrets of a revoked watcher, and the folder holds only copies.
            .AddInMemoryCollection([new(FolderKey, folder.Path), new("Data:BackupBeforeMigration", bool.FalseString)])
            .Build();
        return (configuration, folder);
    }

    private static string? FindFolderError(DataFolder folder, SecretProtector protector)
    {
        if (File.Exists(folder.File(DataFiles.Safety)))
        {
            return $"{folder.Path} is the data folder of a server. Give the watcher a folder of its own with --data.";
        }

        return folder.IsInUse()
            ? $"a watcher is already running in {folder.Path}. Stop it first."
            : protector.FindKeyProblem();
    }

    private static async Task<int> FailAsync(ParsedArguments args, int exitCode, string message)
    {
        await args.Console.Error.WriteLineAsync($"jarvis: {message}");
        return exitCode;
    }
}
