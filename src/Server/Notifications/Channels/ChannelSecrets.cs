using Jarvis.Server.Platform.Persistence;

namespace Jarvis.Server.Notifications.Channels;

/// <summary>The secrets of the channels and the heartbeat, in one file each.</summary>
internal sealed class ChannelSecrets(DataFolder folder) : SecretFiles(folder, "notifications", "secret");
