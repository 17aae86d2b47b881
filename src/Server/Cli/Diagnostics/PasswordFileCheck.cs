using Jarvis.Platform.Auth;

namespace Jarvis.Server.Cli;

/// <summary>Reports an administrator password file that is unusable or may not contain the intended password.</summary>
internal static class PasswordFileCheck
{
    /// <summary>Returns the configured password file. An empty environment variable counts as not set.</summary>
    public static string? GetPath(IConfiguration configuration) =>
        configuration["JARVIS_ADMIN_PASSWORD_FILE"] is { Length: > 0 } variable
            ? variable
            : configuration["Auth:AdminPasswordFile"];

    public static IEnumerable<CheckResult> Run(IConfiguration configuration)
    {
        var file = GetPath(configuration);
        if (string.IsNullOrEmpty(file))
        {
            yield break;
        }

        var (password, error) = new AdminPasswordFile(file, "").Read();
        if ((error ?? password?.Warning) is { } problem)
        {
            yield return new(
                CheckStatus.Warn,
                $"Password file: {problem}",
                "put only the password on the first line of the file, and save it as UTF-8"
            );
        }
    }
}
