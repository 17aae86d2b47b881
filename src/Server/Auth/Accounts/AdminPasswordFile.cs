using Jarvis.Server.Platform.Inputs;

namespace Jarvis.Server.Auth.Accounts;

/// <summary>The configured file that contains the administrator's password.</summary>
/// <param name="File">The path, or null if none is configured.</param>
/// <param name="User">The name of the administrator account.</param>
public sealed record AdminPasswordFile(string? File, string User)
{
    internal const int MinLength = 8;
    internal const string LengthMessage = "The password must be 8 to 1024 characters long.";

    /// <summary>Returns the first line of the file, or the reason why it cannot be used.</summary>
    public (string? Password, string? Error) Read()
    {
        var (password, error) = ReadText();
        return (password?.Value, error);
    }

    internal (PasswordText? Password, string? Error) ReadText()
    {
        if (File is null)
        {
            return (null, null);
        }

        try
        {
            var password = PasswordText.FromFile(File);
            var line = password.Value;
            return line.Length is >= MinLength and <= LoginRequest.MaxPasswordLength
                ? (password, null)
                : (
                    null,
                    $"the first line of the password file has {line.Length} characters; "
                        + $"it must have {MinLength} to {LoginRequest.MaxPasswordLength}"
                );
        }
        catch (TextEncodingException)
        {
            return (null, "the password file is not valid UTF-8; save it as UTF-8");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return (
                null,
                e is FileNotFoundException or DirectoryNotFoundException
                    ? "the password file does not exist"
                    : "the password file cannot be read"
            );
        }
    }
}
