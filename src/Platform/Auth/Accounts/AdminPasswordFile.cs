using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Platform.Auth;

/// <summary>The configured file that contains the administrator's password.</summary>
/// <param name="File">The path, or null if none is configured.</param>
/// <param name="User">The name of the administrator account.</param>
public sealed record AdminPasswordFile(string? File, string User)
{
    internal const int MinLength = 8;
    internal const string LengthMessage = "The password must be 8 to 1024 characters long.";

    /// <summary>Returns the first line of the file, or the reason why it cannot be used. The value is null without a file.</summary>
    internal Result<PasswordText?, string> Read()
    {
        if (File is null)
        {
            return new(value: null);
        }

        try
        {
            var password = PasswordText.FromFile(File);
            var length = password.Value.Length;
            if (length is < MinLength or > LoginRequest.MaxPasswordLength)
            {
                return $"the first line of the password file has {length} characters; "
                    + $"it must have {MinLength} to {LoginRequest.MaxPasswordLength}";
            }

            return password;
        }
        catch (TextEncodingException)
        {
            return "the password file is not valid UTF-8; save it as UTF-8";
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return "the password file does not exist";
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return "the password file cannot be read";
        }
    }
}
