namespace Jarvis.Simulator.Nvr;

/// <summary>Encodes pictures that hardly change as H.264, without an encoder's work: a block of 16 by 16 dots is either as it was in the picture
/// before or uncompressed (I_PCM).</summary>
/// <param name="width">In dots; as many as whole blocks have.</param>
/// <param name="height">Likewise.</param>
internal sealed class H264Encoder(int width, int height)
{
    private const int Side = 16;
    private const int Half = Side / 2;

    /// <summary>Below it nobody sees a difference: the light of a day changes all the time.</summary>
    private const int Visible = 3;

    private readonly byte[] shown = new byte[width * height * 3 / 2];
    private uint number;

    public int Width => width;

    public int Height => height;

    /// <summary>What a player has to know before the pictures, as MP4 holds it.</summary>
    public byte[] Configuration
    {
        get
        {
            var (sequence, picture) = (Sequence(), Picture());
            return
            [
                1,
                .. sequence.AsSpan(1, 3),
                0xFF,
                0xE1,
                0,
                (byte)sequence.Length,
                .. sequence,
                1,
                0,
                (byte)picture.Length,
                .. picture,
            ];
        }
    }

    /// <summary>The next picture, with its length before it.</summary>
    /// <param name="planes">Brightness and both colours, each of a byte for each dot.</param>
    /// <param name="isKeyframe">It needs none before it, as the first.</param>
    public byte[] Encode(IReadOnlyList<byte[]> planes, bool isKeyframe)
    {
        var (bits, same) = (new Bits(), 0u);
        number = isKeyframe ? 0 : (number + 1) % 256;
        bits.Add(8, isKeyframe ? 0x65u : 0x61);
        bits.Number(0);
        bits.Number(isKeyframe ? 7u : 5);
        bits.Number(0);
        bits.Add(8, number);
        if (isKeyframe)
        {
            bits.Number(0);
        }

        // Neither other references nor other ways to mark them; the edges of blocks are left as they are.
        bits.Add(isKeyframe ? 2 : 3, 0);
        bits.Number(0);
        bits.Number(1);
        Span<byte> block = stackalloc byte[Side * Side * 3 / 2];
        for (var at = 0; at < width * height / (Side * Side); at++)
        {
            Read(planes, at, block);
            if (!isKeyframe && !Changes(block, at * block.Length))
            {
                same++;
                continue;
            }

            if (!isKeyframe)
            {
                bits.Number(same);
            }

            bits.Number(isKeyframe ? 25u : 30);
            bits.Add(block);
            block.CopyTo(shown.AsSpan(at * block.Length));
            same = 0;
        }

        if (same > 0)
        {
            bits.Number(same);
        }

        var unit = bits.Unit();
        return [.. Mp4.Numbers((uint)unit.Length), .. unit];
    }

    private bool Changes(ReadOnlySpan<byte> block, int at)
    {
        for (var i = 0; i < block.Length; i++)
        {
            if (Math.Abs(block[i] - shown[at + i]) > Visible)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Brightness of each dot, then each colour of every four.</summary>
    private void Read(IReadOnlyList<byte[]> planes, int at, Span<byte> block)
    {
        var corner = (at / (width / Side) * Side * width) + (at % (width / Side) * Side);
        for (var row = 0; row < Side; row++)
        {
            planes[0].AsSpan(corner + (row * width), Side).CopyTo(block[(row * Side)..]);
        }

        for (var i = 0; i < Half * Half * 2; i++)
        {
            var plane = planes[1 + (i / (Half * Half))];
            var dot = corner + (i % (Half * Half) / Half * 2 * width) + (i % Half * 2);
            block[(Side * Side) + i] = (byte)(
                (plane[dot] + plane[dot + 1] + plane[dot + width] + plane[dot + width + 1] + 2) / 4
            );
        }
    }

    /// <summary>The size of the pictures, and that their values go from 0 to 255 as those of a JPEG do.</summary>
    private byte[] Sequence()
    {
        var bits = new Bits();
        bits.Add(32, 0x6742C01E);
        foreach (var number in (uint[])[0, 4, 2, 1])
        {
            bits.Number(number);
        }

        bits.Add(1, 0);
        bits.Number((uint)(width / Side) - 1);
        bits.Number((uint)(height / Side) - 1);
        bits.Add(7, 0b1101001);
        bits.Add(5, 0b10111);
        bits.Add(24, 0x010106);
        bits.Add(6, 0);
        return bits.Unit();
    }

    private static byte[] Picture()
    {
        var bits = new Bits();
        bits.Add(8, 0x68);
        bits.Add(2, 0b11);
        bits.Add(2, 0);
        bits.Add(3, 0b111);
        bits.Add(3, 0);
        bits.Add(3, 0b111);
        bits.Add(3, 0b100);
        return bits.Unit();
    }

    /// <summary>A unit of H.264 as it is written, bit by bit.</summary>
    private sealed class Bits
    {
        private readonly List<byte> bytes = [];
        private uint last;
        private int open;

        public void Add(int count, uint value)
        {
            while (count-- > 0)
            {
                last = (last << 1) | ((value >> count) & 1);
                if (++open == 8)
                {
                    bytes.Add((byte)last);
                    (last, open) = (0, 0);
                }
            }
        }

        /// <summary>A number by Exp-Golomb: as many zeros as it has bits after its first.</summary>
        public void Number(uint value)
        {
            var length = 32 - System.Numerics.BitOperations.LeadingZeroCount(value + 1);
            Add(length - 1, 0);
            Add(length, value + 1);
        }

        /// <summary>Whole bytes, which begin with the next.</summary>
        public void Add(ReadOnlySpan<byte> whole)
        {
            Add((8 - open) % 8, 0);
            bytes.AddRange(whole);
        }

        /// <summary>All of it, with what keeps three bytes of it from looking like the start of another.</summary>
        public byte[] Unit()
        {
            Add(1, 1);
            Add((8 - open) % 8, 0);
            var (unit, zeros) = (new List<byte>(bytes.Count + 16), 0);
            foreach (var one in bytes)
            {
                if (zeros == 2 && one <= 3)
                {
                    unit.Add(3);
                    zeros = 0;
                }

                unit.Add(one);
                zeros = one == 0 ? zeros + 1 : 0;
            }

            return [.. unit];
        }
    }
}
