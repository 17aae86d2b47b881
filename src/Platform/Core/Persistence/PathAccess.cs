namespace Jarvis.Platform.Core;

/// <summary>
/// <see cref="Directory.Exists"/> and <see cref="File.Exists"/> also return false for a path in a folder that the user may
/// not enter. This class distinguishes that from a missing path.
/// </summary>
internal static class PathAccess
{
    public static bool IsDenied(string path)
    {
        try
        {
            _ = File.GetAttributes(path);
            return false;
        }
        catch (UnauthorizedAccessException)
        {
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
