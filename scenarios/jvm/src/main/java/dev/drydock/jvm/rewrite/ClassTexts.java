package dev.drydock.jvm.rewrite;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.objectweb.asm.ClassReader;

/** Edits all names, descriptors and strings of a class file. The rest refers to them by index, so it stays as it is. */
public final class ClassTexts {
    private static final int UTF8_TAG = 1;

    private ClassTexts() {}

    public static byte[] edited(byte[] bytes, UnaryOperator<String> edit) throws IOException {
        ClassReader reader = new ClassReader(bytes);
        ByteArrayOutputStream edited = new ByteArrayOutputStream();
        int copied = 0;
        for (int item = 1; item < reader.getItemCount(); item++) {
            // The second index of a long or a double has no entry.
            int start = reader.getItem(item);
            if (start > 0 && bytes[start - 1] == UTF8_TAG) {
                edited.write(bytes, copied, start - copied);
                copied = start + Short.BYTES + reader.readUnsignedShort(start);
                String text = new DataInputStream(new ByteArrayInputStream(bytes, start, copied - start)).readUTF();
                new DataOutputStream(edited).writeUTF(edit.apply(text));
            }
        }
        edited.write(bytes, copied, bytes.length - copied);
        return edited.toByteArray();
    }
}
