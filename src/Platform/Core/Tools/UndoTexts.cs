namespace Jarvis.Platform.Core;

/// <summary>The undo texts that several plans share. A job marks a step without one as "Cannot be undone".</summary>
internal static class UndoTexts
{
    public const string Restart = "not needed after a restart";
}
