namespace Jarvis.Safety;

/// <summary>
/// Names the guest or node that causes a refusal without being a target of the call, such as the owner of an address.
/// If an earlier step of a job changes it, the refused step is checked again when its turn comes.
/// </summary>
public static class BlockerExtensions
{
    private const string Key = "Jarvis.Blocker";

    public static WrongStateException WithBlocker(this WrongStateException exception, Target blocker)
    {
        exception.Data[Key] = blocker;
        return exception;
    }

    internal static Target? GetBlocker(this WrongStateException exception) => exception.Data[Key] as Target;
}
