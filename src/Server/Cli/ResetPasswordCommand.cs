using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;

namespace Jarvis.Server.Cli;

/// <summary>
/// <c>jarvis admin reset-password</c>: replaces a forgotten password. Requires access to the data folder.
/// </summary>
internal static class ResetPasswordCommand
{
    public static Task<int> RunAsync(ParsedArguments args, CancellationToken cancellationToken) =>
        OfflineAccountCommand.RunAsync(args, account => ResetAsync(args, account, cancellationToken));

    private static async Task<string?> ResetAsync(
        ParsedArguments args,
        OfflineAccount account,
        CancellationToken cancellationToken
    )
    {
        var (configuration, data, user, isAdmin) = account;
        var password = await SecretPrompt.ReadAsync(
            args,
            "--password-file",
            "New password: ",
            "Confirm password: ",
            cancellationToken
        );
        if (password is null)
        {
            return "the passwords do not match; nothing was changed.";
        }

        if (password.Length is < AdminPasswordFile.MinLength or > LoginRequest.MaxPasswordLength)
        {
            return $"the password has {password.Length} characters, but must have {AdminPasswordFile.MinLength} to "
                + $"{LoginRequest.MaxPasswordLength}.";
        }

        var keepAccess = args.Flags.ContainsKey("--keep-access");
        if (PasswordReset.Apply(data, user, password, keepAccess, TimeProvider.System) is not { } revoked)
        {
            return $"there is no account '{user}'. To create the first account, open the setup link that the "
                + $"server prints at startup.";
        }

        await args.Console.Output.WriteLineAsync($"Changed the password of {user} and ended the account's sessions.");
        if (revoked.Count > 0)
        {
            await args.Console.Output.WriteLineAsync($"Revoked {Credential.Describe(revoked)}.");
        }

        if (isAdmin)
        {
            await UpdatePasswordFilesAsync(configuration, data, password);
        }

        return null;

        // The emergency sign-in checks only the password file. At startup, the server ignores a file whose password it
        // has already applied.
        async Task UpdatePasswordFilesAsync(IConfiguration configuration, DataFolder data, string password)
        {
            var configuredFile = configuration["JARVIS_ADMIN_PASSWORD_FILE"] is { Length: > 0 } variable
                ? variable
                : configuration["Auth:AdminPasswordFile"];
            foreach (
                var file in new[] { data.File("admin-password"), configuredFile }
                    .OfType<string>()
                    .Where(File.Exists)
                    .Select(Path.GetFullPath)
                    .Distinct(StringComparer.Ordinal)
            )
            {
                try
                {
                    ReplaceFirstLine(file, password);
                    await args.Console.Output.WriteLineAsync($"Updated {file}.");
                }
                catch (Exception e) when (e is IOException or UnauthorizedAccessException)
                {
                    await args.Console.Error.WriteLineAsync(
                        $"jarvis: the password was changed, but {file} could not be updated: "
                            + $"{e.Message} A restart will not restore the old password. "
                            + $"Write the new password to that file for the emergency sign-in."
                    );
                }
            }
        }
    }

    private static void ReplaceFirstLine(string path, string password)
    {
        if (char.IsWhiteSpace(password[^1]))
        {
            // The next start would read a different password from the file and apply it.
            throw new IOException("A password file cannot hold a password that ends in white space.");
        }

        var file = File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path;
        // A rename could replace even a read-only file. Open the file for writing first, to respect its permissions.
        using (new FileStream(file, FileMode.Open, FileAccess.Write)) { }

        var tempFile = $"{file}.{Guid.NewGuid():N}.new";
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = File.GetUnixFileMode(file);
        }

        try
        {
            using (var writer = new StreamWriter(tempFile, options))
            {
                writer.Write(password + "\n");
                // The first line may be in an encoding that Jarvis refuses, which is a reason to reset it.
                foreach (var line in File.ReadLines(file).Skip(1))
                {
                    writer.Write(line + "\n");
                }
            }

            File.Move(tempFile, file, overwrite: true);
        }
        finally
        {
            File.Delete(tempFile);
        }
    }
}
