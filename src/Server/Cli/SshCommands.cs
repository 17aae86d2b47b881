using System.Data.Common;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Cli;

/// <summary>
/// <c>jarvis ssh setup</c> and <c>jarvis ssh trust</c>: the steps of Settings → SSH for <c>install.sh</c>, which runs
/// before any account exists.
/// </summary>
internal static class SshCommands
{
    private const int MaxInputLength = 1024 * 1024;

    public static Task<int> SetUpAsync(ParsedArguments args, CancellationToken cancellationToken) =>
        RunAsync(
            args,
            async (cluster, store, _) =>
            {
                var access = store.Find(cluster) ?? new(GeneratedSshKey.Generate());
                store.Save(cluster, access);
                await args.Console.Output.WriteLineAsync(ClusterSetupCommand.Build(access.Key.PublicKey));
                return 0;
            },
            cancellationToken
        );

    public static Task<int> TrustAsync(ParsedArguments args, CancellationToken cancellationToken) =>
        RunAsync(
            args,
            async (cluster, store, data) =>
            {
                if (store.Find(cluster) is not { } access)
                {
                    return await FailAsync(args, $"{cluster} has no SSH key. Run 'jarvis ssh setup {cluster}' first.");
                }

                if (OfflineAppDb.NeedsMigration(data))
                {
                    return await FailAsync(
                        args,
                        $"{data.Path} has the format of an earlier release. Start the server once."
                    );
                }

                var input = new char[MaxInputLength];
                var length = args.Console.Input() is { } reader
                    ? await reader.ReadBlockAsync(input, cancellationToken)
                    : 0;
                var keys = ClusterSetupCommand.ParseHostKeys(new(input, 0, length));
                if (keys.Count == 0)
                {
                    return await FailAsync(args, "standard input has no host key. Pass the setup command's output.");
                }

                HostKeyStore.AcceptOffline(data, cluster, keys, TimeProvider.System.GetUtcNow());
                var nodes = keys.Select(key => key.Node).ToList();
                store.Save(cluster, access with { EnabledNodes = access.EnabledNodes.Union(nodes) });
                await args.Console.Output.WriteLineAsync($"Accepted the host keys of {string.Join(", ", nodes)}.");
                return 0;
            },
            cancellationToken
        );

    private static async Task<int> RunAsync(
        ParsedArguments args,
        Func<string, SshAccessStore, DataFolder, Task<int>> action,
        CancellationToken cancellationToken
    )
    {
        var configuration = CommandSettings.Load(args);
        var data = CommandSettings.GetDataFolder(configuration);
        var cluster = args.Positionals[0];
        if (!File.Exists(data.File(AppDb.Name)))
        {
            return await FailAsync(args, $"{data.Path} has no database. Start the server once, or use --data DIR.");
        }

        if (Environment.IsPrivilegedProcess && FileOwner.Find(data.Path) is { User: not 0 })
        {
            return await FailAsync(
                args,
                $"the server could not open files that root creates. Run this as the owner of {data.Path}."
            );
        }

        try
        {
            using var folderLock = data.AcquireLock();
            using var changeLock = await data.LockForChangeAsync(cancellationToken);
            var configured = configuration.GetSection("Clusters").GetChildren().Select(entry => entry["Key"]);
            var protector = SecretsSetup.CreateProtector(configuration);
            var added = ClusterStore.ReadFrom(data, protector).Added.Select(entry => entry.Key);
            return configured.Concat(added).Contains(cluster, StringComparer.Ordinal)
                ? await action(cluster, new(protector), data)
                : await FailAsync(args, $"no cluster has the key '{cluster}'.");
        }
        catch (OptionsValidationException)
        {
            return await FailAsync(args, $"a server is using {data.Path}. Stop it, or use Settings → SSH.");
        }
        catch (Exception e)
            when (e is IOException or UnauthorizedAccessException or DbException or SchemaTooNewException)
        {
            return await FailAsync(args, e.Message);
        }
    }

    private static async Task<int> FailAsync(ParsedArguments args, string reason)
    {
        await args.Console.Error.WriteLineAsync($"jarvis: {reason}");
        return CliCommands.Failed;
    }
}
