using Jarvis.Server.Platform.Persistence;
using Jarvis.Server.Platform.Secrets;

namespace Jarvis.Server.Notifications.Channels;

/// <summary>The secrets of the channels and the heartbeat, in one file each.</summary>
internal sealed class ChannelSecrets(SecretProtector protector) : SecretFiles(protector, "notifications", "secret");
