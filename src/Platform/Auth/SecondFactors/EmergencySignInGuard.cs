using Jarvis.Platform.Core;

namespace Jarvis.Platform.Auth;

/// <summary>
/// Records outside the database that the administrator has a second factor. Otherwise the password alone would be
/// enough for an emergency sign-in.
/// </summary>
public sealed partial class EmergencySignInGuard(
    DataFolder folder,
    AdminPasswordFile admin,
    ILogger<EmergencySignInGuard> log
)
{
    internal const string FileName = "admin-second-factor";

    /// <summary>Whether the emergency sign-in needs the console code, even if there is a password file.</summary>
    public bool RequiresConsoleCode => File.Exists(folder.File(FileName));

    /// <summary>Called after each change and sign-in, so that the file also follows a restore or an offline reset.</summary>
    internal void Update(string user, bool hasSecondFactor)
    {
        if (user != admin.User || hasSecondFactor == RequiresConsoleCode)
        {
            return;
        }

        try
        {
            if (hasSecondFactor)
            {
                EmptyFile.Create(folder.File(FileName));
            }
            else
            {
                File.Delete(folder.File(FileName));
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            LogNotUpdated(FileName, e.Message);
        }
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "{File} in the data folder could not be updated: {Reason}")]
    private partial void LogNotUpdated(string file, string reason);
}
