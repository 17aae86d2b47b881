using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Cli;

/// <summary><c>jarvis accept-loss FILE</c>: continues without a lost or damaged database or key.</summary>
internal static class AcceptLossCommand
{
    public static async Task<int> RunAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var configuration = CommandSettings.Load(args);
        var data = CommandSettings.GetAccessibleDataFolder(configuration);
        var name = args.Positionals[0];
        try
        {
            if (Validate(data, name, configuration) is { } error)
            {
                return await FailAsync(error);
            }

            using var folderLock = data.AcquireLock();
            var quarantine =
                name == Keyring.FileName
                    ? SecretKeyLoss.Accept(data, TimeProvider.System)
                    : Accept(data, name, TimeProvider.System);
            await args.Console.Output.WriteLineAsync($"Accepted the loss of {name}. {DescribeConsequence(name)}");
            if (quarantine is not null)
            {
                await args.Console.Output.WriteLineAsync($"Moved the remaining files to {quarantine}.");
            }

            return 0;
        }
        catch (OptionsValidationException)
        {
            return await FailAsync($"a server is using {data.Path}; stop it first.");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or StoreUnavailableException)
        {
            return await FailAsync($"cannot accept the loss of {name}: {e.Message}");
        }

        async Task<int> FailAsync(string reason)
        {
            await args.Console.Error.WriteLineAsync($"jarvis: {reason}");
            return CliCommands.Failed;
        }
    }

    private static string? Validate(DataFolder data, string name, IConfiguration configuration)
    {
        if (!DataFiles.All.Contains(name) && name != Keyring.FileName)
        {
            return $"unknown file '{name}'. Name one of: {string.Join(", ", DataFiles.All)}, {Keyring.FileName}.";
        }

        if (!Directory.Exists(data.Path))
        {
            return $"the data folder {data.Path} does not exist. Specify it with --data DIR.";
        }

        if (Environment.IsPrivilegedProcess && FileOwner.Find(data.Path) is { User: not 0 } owner)
        {
            return $"the server could not open files that root creates. Run this as the owner of {data.Path}: "
                + $"sudo -u '#{owner.User}' jarvis accept-loss …";
        }

        var isLost =
            name == Keyring.FileName
                ? SecretsSetup.CreateProtector(configuration).FindKeyringProblem() is not null
                : DataFiles.FindLosses(data).Exists(lost => lost.Name == name) || IsDamaged(data, name);
        return isLost
            ? null
            : $"{name} is not lost or damaged; nothing was changed. 'jarvis doctor' lists the files that are.";
    }

    private static bool IsDamaged(DataFolder data, string name)
    {
        if (!DataFiles.Databases.Contains(name))
        {
            return false;
        }

        var state = DataFiles.Inspect(data, name);
        if (state.Error is { } error)
        {
            return StorageFailure.IsDamage(error);
        }

        return state.Absence is null && DatabaseInspector.FindDamage(data.File(name)) is not null;
    }

    /// <returns>The folder that the remaining files were moved to, or null if there were none.</returns>
    private static string? Accept(DataFolder data, string name, TimeProvider time)
    {
        // Saved first, so that the loss stays on record if this command is interrupted.
        var expected = DataInventory.Read(data) ?? DataInventory.Infer(data);
        DataInventory.Write(data, expected);

        List<string> files = [name, $"{name}-wal", $"{name}-shm", $"{name}-journal"];
        if (DataFiles.GetKeyFile(name) is { } key)
        {
            files.Add(key);
        }

        var stamp = Timestamps.FormatForUniqueName(time.GetUtcNow());
        var quarantine = Path.Combine(data.File(DataFiles.Quarantine), stamp);
        var remaining = files.FindAll(file => File.Exists(data.File(file)));
        foreach (var file in remaining)
        {
            DataFolderBackup.CreatePrivateFolder(quarantine);
            File.Move(data.File(file), Path.Combine(quarantine, file));
        }

        if (name == DataFiles.Safety)
        {
            KillSwitch.ActivateInFolder(data.Path, "jarvis accept-loss", time);
        }
        else
        {
            DataInventory.Write(data, expected.Except(files, StringComparer.Ordinal));
        }

        return remaining.Count == 0 ? null : quarantine;
    }

    private static string DescribeConsequence(string name) =>
        name switch
        {
            AppDb.Name => "The next start is a new setup, without accounts, added clusters or dashboard settings.",
            DataFiles.Safety =>
                "The audit log, the policy and the approval passphrase are gone. The kill switch is on: "
                    + "set the policy and the passphrase again, then turn it off.",
            DataFiles.Events => "The next start begins a new event log, without earlier alerts or incidents.",
            Keyring.FileName => SecretKeyLoss.Consequence,
            DataFiles.History => "Graphs begin again at the next start.",
            _ =>
                "The next start creates a new key. The database is kept, but its earlier signatures cannot be verified.",
        };
}
