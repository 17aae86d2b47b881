using System.Data.Common;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>The account that a command changes in the data folder. <c>IsAdmin</c> marks that of the emergency sign-in.</summary>
internal sealed record OfflineAccount(IConfiguration Configuration, DataFolder Data, string User, bool IsAdmin);

/// <summary>The steps that the commands which reset an account share.</summary>
internal static class OfflineAccountCommand
{
    /// <summary>Returns the exit code. <paramref name="change"/> returns the reason why it failed, or null.</summary>
    public static async Task<int> RunAsync(ParsedArguments args, Func<OfflineAccount, Task<string?>> change)
    {
        var configuration = CommandSettings.Load(args);
        var data = CommandSettings.GetAccessibleDataFolder(configuration);
        var admin = configuration["Auth:AdminUser"] ?? "admin";
        var user = Account.NormalizeName(args.Flags.GetValueOrDefault("--user", admin));
        string? error;
        try
        {
            error = File.Exists(data.File("jarvis.db"))
                ? await change(new(configuration, data, user, user == admin))
                : $"there is no jarvis.db in {data.Path}. Specify the data folder with --data DIR.";
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or DbException)
        {
            error = StorageFailure.Describe(e) ?? e.Message;
        }

        if (error is null)
        {
            return 0;
        }

        await args.Console.Error.WriteLineAsync($"jarvis: {error}");
        return CliCommands.Failed;
    }
}
