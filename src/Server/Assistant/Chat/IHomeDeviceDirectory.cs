using Jarvis.Safety;
using Jarvis.Server.Assistant.Intents.Parsing;

namespace Jarvis.Server.Assistant.Chat;

/// <summary>Gives the chat access to smart home devices and cameras.</summary>
internal interface IHomeDeviceDirectory
{
    /// <summary>Returns the safety gate targets that a text refers to.</summary>
    IReadOnlyList<Target> Find(string text);

    /// <summary>Returns the names of all known cameras and devices.</summary>
    HomeEntityNames GetNames();
}
