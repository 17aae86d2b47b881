namespace Jarvis.Maintenance.Watchers;

/// <summary>The codes with which a watcher reports that it cannot send. Its own text would be untrusted.</summary>
internal static class WatcherFault
{
    public const string Storage = "storage";
    public const string Delivery = "delivery";

    public static string Describe(string code) =>
        code switch
        {
            Storage => "It cannot write to its folder. The disk may be full or read-only.",
            Delivery => "No notification channel accepts its messages.",
            _ => "Its log has the cause.",
        };
}
