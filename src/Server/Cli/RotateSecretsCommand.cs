using Jarvis.Platform.Core;
using Microsoft.Extensions.Options;

namespace Jarvis.Server.Cli;

/// <summary><c>jarvis secrets rotate</c>: encrypts the stored secrets with a new key.</summary>
internal static class RotateSecretsCommand
{
    public static async Task<int> RunAsync(ParsedArguments args, CancellationToken cancellationToken)
    {
        var configuration = CommandSettings.Load(args);
        var data = CommandSettings.GetAccessibleDataFolder(configuration);
        var protector = SecretsSetup.CreateProtector(configuration);
        var storeInDataFolder = args.Flags.ContainsKey("--store-in-data-folder");
        if (Environment.IsPrivilegedProcess && FileOwner.Find(data.Path) is { User: not 0 } owner)
        {
            return await FailAsync(
                $"the server could not open files that root creates. Run this as the owner of {data.Path}: "
                    + $"sudo -u '#{owner.User}' jarvis secrets rotate"
            );
        }

        if (!Directory.Exists(data.Path))
        {
            return await FailAsync($"the data folder {data.Path} does not exist. Specify it with --data DIR.");
        }

        try
        {
            using var folderLock = data.AcquireLock();
            using var changeLock = await data.LockForChangeAsync(cancellationToken);
            if (protector.FindKeyProblem() is { } problem)
            {
                return await FailAsync(problem);
            }

            if (protector.LoadKeyring() is null)
            {
                return await FailAsync($"{data.Path} has no encrypted secrets yet. Start the server once.");
            }

            protector.AddKey(storeInDataFolder);
            var count = SecretRotation.Reencrypt(protector);
            await args.Console.Output.WriteLineAsync($"Encrypted {count} secrets with a new key.");
            await args.Console.Output.WriteLineAsync(DescribeLocation(protector.ExternalKey, storeInDataFolder));
            return 0;
        }
        catch (OptionsValidationException)
        {
            return await FailAsync($"a server is using {data.Path}; stop it first.");
        }

        async Task<int> FailAsync(string reason)
        {
            await args.Console.Error.WriteLineAsync($"jarvis: {reason}");
            return CliCommands.Failed;
        }
    }

    private static string DescribeLocation(ExternalKey? externalKey, bool storeInDataFolder) =>
        (externalKey, storeInDataFolder) switch
        {
            (null, _) => "The key is stored in the data folder.",
            (_, true) => $"The key is stored in the data folder. Remove {externalKey.Source} before the next start.",
            _ => $"The server needs the key from {externalKey.Source}. Earlier backups still need their own key.",
        };
}
